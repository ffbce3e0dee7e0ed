#!/bin/sh
# Updates translations/*.ts, or copies of these files in DIR, from the sources. New and changed texts are marked as
# unfinished until somebody translates them, for example with Qt Linguist.
# Usage: sh packaging/translations.sh [DIR]
set -eu
cd "$(dirname "$0")/.."
folder=${1:-translations}
lupdate=$(command -v lupdate || echo /usr/lib/qt6/bin/lupdate)

# extract_texts CONTEXT PATTERN: reads XML from standard input and prints a QT_TRANSLATE_NOOP line for each attribute whose
# name matches PATTERN. It finds at most one attribute per line.
extract_texts() {
    sed -n 's/.* \('"$2"'\)="\([^"]*\)".*/QT_TRANSLATE_NOOP("'"$1"'", "\2"),/p' |
        sed 's/&quot;/\\"/g; s/&lt;/</g; s/&amp;/\&/g' | sort -u
}

data=$(mktemp --suffix .cpp)
trap 'rm -f "$data"' EXIT
{
    echo 'static const char *const kTexts[]{'
    cat resources/profiles/*.xml resources/profiles/parts/*.xml | extract_texts profile 'why\|what'
    extract_texts das 'means\|lost\|cure' <resources/logs/knownerrors.xml
    # The texts of the host check of a deployment. grep also finds a second text in one line.
    grep -h -v '^ *#' resources/node/*/*.sh | grep -o -E '\b((failed|warned) [a-z-]+|format_message) "([^"$\\]|\\")+"' |
        sed 's/^[^"]*\(.*\)/QT_TRANSLATE_NOOP("node.sh", \1),/' | sort -u
    echo '};'
} >"$data"

# Without the include paths, lupdate misses the headers of deep folders, and files their texts under a context that no program uses.
for file in "$folder"/das-setup_*.ts; do
    plural=
    case $file in *_en.ts) plural=-pluralonly ;; esac
    "$lupdate" -silent -locations none -no-obsolete -source-language en $plural \
        -I app -I model -I wizard app model wizard "$data" -ts "$file"
done
