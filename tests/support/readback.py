"""Checks the files generated from a plan, using parsers that are independent of the program.

readback.py < MANIFEST: {"harmless": TEXT, "reference": FOLDER, "cases": [{"value": TEXT, "folder": FOLDER}]}
Each folder is parsed into lists of strings. A case must yield the strings of the reference folder, with
its value in place of the harmless text. Prints a JSON list with one message for each file that differs.
"""

import csv
import json
import os
import re
import shlex
import subprocess
import sys
import xml.etree.ElementTree as ElementTree
from html.parser import HTMLParser
from urllib.parse import unquote


def flatten(value, path=""):
    """Flattens nested lists and dictionaries into a list of alternating key paths and values."""
    if isinstance(value, dict):
        return [text for key, inner in value.items() for text in flatten(inner, path + "/" + key)]
    if isinstance(value, list):
        return [text for inner in value for text in flatten(inner, path + "/-")]
    return [path, str(value)]


def read_xml(path):
    texts = []
    for element in ElementTree.parse(path).iter():
        texts += [element.tag, element.text or "", element.tail or ""]
        texts += [text for pair in sorted(element.attrib.items()) for text in pair]
    return texts


def read_svg(path):
    """Checks that no value became an element or attribute. Labels are truncated, so no text is compared."""
    for element in ElementTree.parse(path).iter():
        tag = element.tag.split("}")[1]
        assert tag in ("svg", "title", "desc", "g", "rect", "text", "path", "polyline", "circle", "line"), tag
        for name, value in element.attrib.items():
            assert not name.lower().startswith("on") and "href" not in name, name
            assert "://" not in value and "PWNED" not in value, value
    return []


class HtmlTextCollector(HTMLParser):
    """Collects the tags, attributes and texts of an HTML page. An embedded SVG is skipped, because it is also checked
    as a separate file. Texts from the "Services" heading on are truncated, so only their tags are collected."""

    def __init__(self):
        super().__init__()
        self.texts = []
        self.in_drawing = False
        self.is_truncated = False

    def handle_starttag(self, tag, attrs):
        self.in_drawing = self.in_drawing or tag == "svg"
        if not self.in_drawing:
            self.texts += [tag] + [text or "" for pair in attrs for text in pair]

    def handle_endtag(self, tag):
        self.in_drawing = self.in_drawing and tag != "svg"

    def handle_data(self, data):
        self.is_truncated = self.is_truncated or data == "Services"
        if not self.in_drawing and not self.is_truncated:
            self.texts.append(data)


def read_html(path):
    page = HtmlTextCollector()
    with open(path, encoding="utf-8") as file:
        page.feed(re.sub("[0-9a-f]{64}", "", file.read()))  # The fingerprint of the plan changes with each value.
    page.close()
    return page.texts


def read_properties(path):
    """Returns the keys and values of a properties file, parsed like java.util.Properties."""
    with open(path, encoding="latin-1", newline="") as file:
        lines = re.split(r"\r\n|\r|\n", file.read())
    texts = []
    while lines:
        line = lines.pop(0).lstrip(" \t\f")
        if not line or line[0] in "#!":
            continue
        while re.search(r"(?<!\\)(\\\\)*\\$", line) and lines:
            line = line[:-1] + lines.pop(0).lstrip(" \t\f")
        key, rest = re.fullmatch(r"((?:[^\\ \t\f=:]|\\.)*)(.*)", line, re.S).groups()
        value = re.sub(r"^[ \t\f]*[=:]?[ \t\f]*", "", rest)
        special = {"t": "\t", "n": "\n", "r": "\r", "f": "\f"}
        unescape = lambda text: re.sub(
            r"\\(?:u([0-9a-fA-F]{4})|(.))",
            lambda m: chr(int(m[1], 16)) if m[1] else special.get(m[2], m[2]), text, flags=re.S)
        pair = [unescape(key), unescape(value)]
        texts += [text.encode("utf-16", "surrogatepass").decode("utf-16") for text in pair]
    return texts


def read_csv(path):
    with open(path, encoding="utf-8", newline="") as file:
        rows = list(csv.reader(file, strict=True))
    for cell in (cell for row in rows for cell in row):
        assert not re.match(r"[=+\-@\t\r]", cell), "a formula: " + cell
    return [cell for row in rows for cell in row + ["\n"]]


def read_record(path):
    """Returns the lines of node.txt, without its checksums and without what identifies a run."""
    texts = []
    for line in read_lines_without_hashes(path):
        key = line.split(" ")[0]
        if key == "start":
            texts += shlex.split(line)
        elif key == "setting":
            texts += [unquote(word) for word in line.split(" ") if not re.fullmatch("[0-9a-f]{12}", word)]
        elif key not in ("bundle", "time", "run", "follows"):
            texts.append(line)
    return texts


def words_of_commands(text):
    """Splits each line into words like a shell. A line with an unclosed quote is kept whole."""
    words = []
    for line in text.replace("\\\n", "").splitlines():
        try:
            words += shlex.split(line, comments=True)
        except ValueError:
            words.append(line)
    return words


def read_commands(path):
    with open(path, encoding="utf-8") as file:
        return words_of_commands(file.read())


def read_commands_of_instructions(path):
    """Returns the words of the commands in START-HERE.txt or UPDATE.txt, which are the blocks that are indented by four spaces."""
    with open(path, encoding="utf-8") as file:
        return words_of_commands("\n".join(block for block in file.read().split("\n\n") if block.startswith(" " * 4)))


def read_json(path):
    with open(path, encoding="utf-8") as file:
        return flatten(json.load(file))


def read_lines(path):
    with open(path, encoding="utf-8", newline="\n") as file:
        return file.read().split("\n")


def read_mysql_script(path):
    """Returns the comments of a script for MySQL, its string literals without their escapes, and the text between them."""
    texts = []
    for line in read_lines(path):
        parts = [line] if line.startswith("-- ") else re.split(r"'((?:[^'\\]|''|\\.)*)'", line)
        parts[1::2] = [re.sub(r"'(')|\\(.)", lambda match: match[match.lastindex], literal) for literal in parts[1::2]]
        texts += parts
    return texts


def read_lines_without_hashes(path):
    return [re.sub("[0-9a-f]{64}", "", line) for line in read_lines(path)]


def read_code_of_markdown(path):
    """Returns the lines of the code blocks in a Markdown file. tst_markdown checks its other text."""
    with open(path, encoding="utf-8") as file:
        return "".join(re.findall(r"^```\n(.*?)^```$", file.read(), re.S | re.M)).split("\n")


def read_diff(path):
    """Returns the names of the files in a diff. Its other lines quote those files, which are checked themselves."""
    return [line for line in read_lines(path) if line.startswith("+++ ")]


def read_unit(path):
    """Returns the lines of a systemd unit, without the escapes of its values. The path of an assertion has only specifiers."""
    return [re.sub("%(%)" if line.startswith("Assert") else r'%(%)|\$(\$)|\\(["\\])', lambda match: match[match.lastindex], line)
            for line in read_lines(path)]


READERS = ((".xml", read_xml), (".svg", read_svg), (".conf", read_properties), (".csv", read_csv),
           ("node.sh", read_lines), ("node.txt", read_record), ("stored-plan.json", read_json), (".sh", read_commands), (".html", read_html),
           ("START-HERE.txt", read_commands_of_instructions), ("UPDATE.txt", read_commands_of_instructions),
           ("SHA256SUMS", read_lines_without_hashes), ("changes.txt", read_lines_without_hashes),
           (".md", read_code_of_markdown), (".diff", read_diff), (".sql", read_mysql_script),
           (".dasplan", read_json), (".service", read_unit), ("", read_lines))


def read_folder(folder):
    texts = {}
    for parent, _, names in os.walk(folder):
        for name in names:
            path = os.path.join(parent, name)
            reader = next(reader for end, reader in READERS if name.endswith(end))
            if parent.endswith("das-setup/lib"):  # These are the parts of node.sh.
                reader = read_lines
            try:
                texts[os.path.relpath(path, folder)] = reader(path)
            except Exception as error: # The error appears in the output as a difference.
                texts[os.path.relpath(path, folder)] = [f"{type(error).__name__}: {error}"]
    return texts


manifest = json.load(sys.stdin)
reference = read_folder(manifest["reference"])
differences = []
for case in manifest["cases"]:
    substitute = lambda text: text.replace(manifest["harmless"], case["value"])
    expected = {substitute(path): [substitute(text) for text in texts] for path, texts in reference.items()}
    found = read_folder(case["folder"])
    for path in sorted(set(expected) | set(found)):
        if expected.get(path) != found.get(path):
            pairs = zip(expected.get(path) or ["no such file"], found.get(path) or ["no such file"])
            first = next((pair for pair in pairs if pair[0] != pair[1]), ("", "another number of texts"))
            differences.append(f"{case['value']!r}: {path}: expected {first[0]!r}, found {first[1]!r}")
print(json.dumps(differences))
