"""Writes one Javadoc for the released types of all modules. Usage, in the root of the checkout: javadoc.py DIRECTORY"""

import os
import re
import subprocess
import sys
from pathlib import Path

released = Path("it-tests/src/test/resources/released/java-api.txt").read_text("utf-8")
# A nested type is in the file of its outer type.
types = sorted(set(re.findall(r"^([a-z.]+[A-Z]\w*) is ", released, re.MULTILINE)))
folders = sorted(folder for depth in ("*", "*/*") for folder in Path().glob(depth + "/src/main/java"))


def find(name):
    """Returns the folder of sources that has a type, and the file of the type."""
    file = name.replace(".", "/") + ".java"
    for folder in folders:
        if (folder / file).exists():
            return folder, folder / file
    sys.exit(f"No module has the source of the released type {name}.")


sources = [find(name) for name in types]
used = sorted({folder for folder, _ in sources})
# bin/build-manual and the profile "wide" let Maven write these files.
class_paths = [(folder.parents[2] / "target/javadoc-classpath.txt").read_text("utf-8") for folder in used]
jars = dict.fromkeys(os.pathsep.join(class_paths).split(os.pathsep))

javadoc = Path(os.environ["JAVA_HOME"], "bin/javadoc") if os.environ.get("JAVA_HOME") else "javadoc"
command = [javadoc, "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-quiet", "-Xdoclint:none", "-notimestamp"]
command += ["-encoding", "UTF-8", "-d", sys.argv[1], "-windowtitle", "Concord", "-doctitle", "Java API of Concord"]
command += ["-header", '<a href="{@docRoot}/../docs/index.html">Manual</a>']
command += ["-sourcepath", os.pathsep.join(map(str, used)), "-classpath", os.pathsep.join(jars)]
sys.exit(subprocess.call(command + [file for _, file in sources]))
