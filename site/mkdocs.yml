# The site of the manual. bin/build-manual builds it, and hooks.py adds the navigation.
site_name: Concord
copyright: Copyright The Concord authors. MIT licence.
docs_dir: ../target/manual/sources
site_dir: ../target/manual/site
use_directory_urls: false
# Pages also link to files in folders such as .ci.
exclude_docs: '!.*'
# The navigation must have every page of docs. The other pages are reached by links.
not_in_nav: |
  *.md
  !/docs/**/*.md
hooks: [hooks.py]
extra_css: [tables.css]

# Each warning fails the build.
strict: true
validation:
  nav:
    omitted_files: warn
  links:
    absolute_links: warn
    anchors: warn
    unrecognized_links: warn

theme:
  name: material
  # The default fonts come from another host. So do the facts that repo_url would show.
  font: false
  icon:
    logo: material/book-open-variant
  features: [content.code.copy, navigation.footer, navigation.tabs, navigation.top, search.highlight]
  palette:
    - media: '(prefers-color-scheme: light)'
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to the dark theme}
    - media: '(prefers-color-scheme: dark)'
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to the light theme}

plugins:
  - search:
      # Punctuation ends a word, but the name of a setting keeps its dots.
      separator: '[\s\-,:;=!?/@()\[\]{}"]+|\.(?!\w)'
      # With the default boosts, one word in a heading would outweigh all words in the text.
      fields: {title: {boost: 10}, tags: {boost: 10}, text: {boost: 1}}

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
      # Forms anchors as GitHub does.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
