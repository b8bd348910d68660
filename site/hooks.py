"""Hooks for MkDocs that turn the Markdown of the repository into a site."""

import posixpath
import re
import textwrap
from pathlib import Path

from mkdocs.structure.files import File

INDEX = "docs/README.md"
PAGE_LINK = re.compile(r"]\(([^)#:]+\.md)\)")
# A link to a source file or a folder: it has no scheme, and names no page and no picture.
SOURCE_LINK = re.compile(r"(?<=]\()([^)#:\s]+?)(?<!\.md)(?<!\.png)(?<!\.svg)/?(?=\))")
SHORT_CODE = re.compile(r"<code>(?=[^<\s]{1,16}</code>)")
CODE = r"^```(?s:.*?)^```"
ITEM = r"^(?P<marker>- |\d+\. )(?P<first>.*\n)(?P<further>(?:(?:  .*)?\n)*)"
LINE_BEFORE_LIST = r"^(?P<before>.+\n)(?=- )"
LIST_PART = re.compile(f"{CODE}|{ITEM}|{LINE_BEFORE_LIST}", re.MULTILINE)

# The pages of the index, each with its texts in the column "I want to".
tasks = {}


def on_config(config):
    """Derives the navigation from the index. Each heading is a tab, and each row below 'subject' is a group."""
    config.nav = [{"Home": ["README.md", INDEX]}]
    tasks.clear()
    for part in Path(config.docs_dir, INDEX).read_text("utf-8").split("\n## ")[1:]:
        title, *lines = part.splitlines()
        entries = []
        for line in lines:
            links = [posixpath.normpath("docs/" + link) for link in PAGE_LINK.findall(line)]
            pages = [page for page in dict.fromkeys(links) if page not in tasks]
            cell = line.split("|")[1].strip() if line.startswith("|") else ""
            for page in links:
                tasks.setdefault(page, [])
                if "| I want to |" in part:
                    tasks[page].append(cell)
            if pages and cell and "| subject |" in part:
                entries.append({cell[0].upper() + cell[1:]: pages})
            else:
                entries += pages
        config.nav.append({title: entries})
    config.nav.append({"Javadoc": "javadoc/index.html"})


def on_files(files, config):
    """Adds the style sheet, and a page for each linked source file and folder, because a browser would only download the file."""
    for page in files.documentation_pages():
        for link in SOURCE_LINK.findall(page.content_string):
            name = posixpath.normpath(posixpath.join(posixpath.dirname(page.src_uri), link))
            source = Path(config.docs_dir, name)
            if source.exists() and not files.get_file_from_path(name + ".md"):
                files.append(File.generated(config, name + ".md", content=f"# {source.name}\n\n{show(source)}"))
    files.append(File.generated(config, "tables.css", abs_src_path=str(Path(__file__).with_name("tables.css"))))


def show(source):
    if source.is_dir():
        names = sorted(file.relative_to(source).as_posix() for file in source.rglob("*") if file.is_file())
        return "".join(f"- [`{name}`]({source.name}/{name})\n" for name in names)
    text = source.read_text("utf-8")
    # Colours would make a large file slow to build and to load.
    language = source.suffix[1:] if len(text) < 50_000 else ""
    return f"[Download]({source.name})\n\n``````{language}\n{text}\n``````\n"


def on_page_markdown(markdown, page, **_):
    """Ranks the page for the search, adapts its lists, and leads its links to the pages of on_files."""
    name = page.file.src_uri
    if name in tasks or name in ("README.md", "SECURITY.md", "benchmarks/README.md"):
        # A guide comes before its reference, and is also found by its task.
        page.meta["search"] = {"boost": 1 if name.startswith("docs/reference/") else 2}
        page.meta["tags"] = [task.replace("`", "") for task in tasks.get(name, []) if task]
    else:
        page.meta["search"] = {"exclude": True}
    if page.file.generated_by:
        return markdown
    return LIST_PART.sub(adapt, SOURCE_LINK.sub(r"\1.md", markdown))


def on_page_content(html, **_):
    """Marks the code that tables.css keeps on one line."""
    return SHORT_CODE.sub('<code class="short">', html)


def adapt(part):
    """Unlike GitHub, MkDocs needs an empty line before a list, and four spaces before the content of an item."""
    if part["marker"]:
        return part["marker"] + part["first"] + textwrap.indent(part["further"], " " * (4 - len(part["marker"])))
    return part[0] + "\n" if part["before"] else part[0]
