#!/bin/sh
# Lists the tests that were skipped in a CTest run, grouped by reason. CTest itself reports a test program as passed
# even if Qt Test skipped all of its functions.
# Usage: sh packaging/skipped.sh BUILD/Testing/Temporary/LastTest.log
set -eu

# Qt Test prints "SKIP   : Class::function(row) reason". A function that leaves out only some of its cases prints
# "QINFO  : Class::function(row) Skipped in part: reason" (see tests/support/stock.h).
LC_ALL=C awk '
    /^[0-9]+\/[0-9]+ Test: / { program = $3 }
    /^SKIP   : / || /^QINFO  : .*\) Skipped in part: / {
        line = substr($0, 10)
        name = substr(line, 1, index(line, "(") - 1)
        sub(/.*::/, "", name)
        reason = substr(line, index(line, ") ") + 2)
        scope = name == "initTestCase" ? "all functions" : name
        if (sub(/^.*Skipped in part: /, "", reason))
            scope = scope " (some cases)"
        print reason "\t" program ": " scope
    }' "$1" | LC_ALL=C sort -u | awk -F '\t' '
    NR == 1 { print "Skipped tests, by reason:" }
    $1 != reason { reason = $1; print "\n  " reason }
    { print "    " $2 }
    END { if (NR == 0) print "No test was skipped." }'
