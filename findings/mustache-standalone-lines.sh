#!/usr/bin/env bash
# The Mustache specification removes a line that has only a section tag or a comment. Kainjow Mustache 4.1 does so for a section
# that is rendered, but leaves an empty line for one that is skipped, and for a comment. In plain text, a condition that is false
# thereby splits a paragraph in two. The JavaScript library mustache 4.2.0 leaves no such line.
# Seen, with | for a line break:
#   kainjow a|b|c| a||c| a||c|
#   mustache.js a|b|c| a|c| a|c|
# Needs: apt-get and dpkg-deb of Debian 12, g++, npm.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get download -qq libkainjow-mustache-dev=4.1+ds-2 2>/dev/null
dpkg-deb -x ./*.deb package
npm install --silent --prefix . mustache@4.2.0
cat > render.cpp <<'C'
#include <iostream>
#include <kainjow/mustache.hpp>

int main(int, char **argv)
{
    kainjow::mustache::data values;
    values.set("yes", true);
    values.set("no", false);
    std::cout << kainjow::mustache::mustache(argv[1]).render(values);
}
C
g++ -I package/usr/include render.cpp -o kainjow
render_with_javascript() { node -e 'process.stdout.write(require("mustache").render(process.argv[1], {yes: true, no: false}))' "$1"; }
print_results() { # NAME COMMAND
    printf '%s' "$1"
    for template in $'a\n{{#yes}}\nb\n{{/yes}}\nc\n' $'a\n{{#no}}\nb\n{{/no}}\nc\n' $'a\n{{! comment }}\nc\n'; do
        printf ' %s' "$("$2" "$template" | tr '\n' '|')"
    done
    echo
}
{ print_results kainjow ./kainjow; print_results mustache.js render_with_javascript; } | tee seen
diff seen - <<<$'kainjow a|b|c| a||c| a||c|\nmustache.js a|b|c| a|c| a|c|'
