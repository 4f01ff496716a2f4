#!/usr/bin/env python3
"""Saves what tests need to compare and to run a release's node, without the 200 MB of its jar.

    node.py TREE FOLDER      TREE: the release after ./kontor test; FOLDER: its folder here, which has libraries/ already

It writes node.jar (the manifest, and Kontor's classes and resources that libraries/ lacks), dependencies.txt (the other libraries
in the node's jar, in their order) and vocabulary.jar (the annotation processor).
"""
import json, re, shutil, sys
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

JOINED = re.compile(r"META-INF/services/.+|(reference|kontor-defaults)\.conf")
MANIFEST = "META-INF/MANIFEST.MF"


def parts(target):
    """Yields the coordinates and the file of each jar that went into the node's jar."""
    [bill] = target.glob("kontor-*/sbom.cdx.json")
    shipped = {(one["name"], one["version"]): one["group"] for one in json.loads(bill.read_text())["components"]}
    for jar in map(Path, (target / "test.classpath").read_text().strip().split(":")):
        for (name, version), group in shipped.items():
            match = re.fullmatch(re.escape(f"{name}-{version}") + r"(?:-(.+))?\.jar", jar.name)
            if match and match[1] != "tests":
                yield f"{group}:{name}:{version}" + (f":jar:{match[1]}" if match[1] else ""), jar


def own_files(whole, modules, libraries):
    wanted = set(whole.namelist()) - {name for jar in libraries for name in ZipFile(jar).namelist()}
    files = {MANIFEST: whole.read(MANIFEST)}
    for module in map(ZipFile, modules):
        for name in sorted(wanted.intersection(module.namelist())):
            files[name] = files.get(name, b"") + module.read(name) + b"\n" if JOINED.fullmatch(name) else whole.read(name)
    return files


def main(tree, folder):
    jars = dict(parts(tree / "runtime/dist/target"))
    modules = [jar for name, jar in jars.items() if name.startswith("kontor:")]
    whole = ZipFile(tree / "runtime/node/target/kontor-node.jar")
    with ZipFile(folder / "node.jar", "w") as node:
        for name, content in own_files(whole, modules, folder.glob("libraries/*.jar")).items():
            node.writestr(ZipInfo(name), content, ZIP_DEFLATED)
    (folder / "dependencies.txt").write_text("".join(name + "\n" for name in jars if not name.startswith("kontor:")))
    [vocabulary] = tree.glob("runtime/vocabulary/target/kontor-vocabulary-*[0-9].jar")
    shutil.copyfile(vocabulary, folder / "vocabulary.jar")


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:3]))
