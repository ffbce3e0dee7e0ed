#!/usr/bin/env bash
# conda-forge's APR-util, on which Subversion's libraries depend, tells the linker to use -lexpat. Its package depends only on
# "libexpat", which has the runtime library but not the link libexpat.so. A program that uses the flags of apr-util-1.pc therefore
# does not link with conda's compiler until the package "expat" is installed as well.
# Seen with libaprutil 1.6.3 (build h57e58d3_0) and expat 2.8.5:
#   flags: -lexpat
#   with its dependencies: libexpat.so.1
#   with the package expat: libexpat.so libexpat.so.1
# Needs: micromamba.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
libraries() (cd env/lib && echo libexpat.s[o] libexpat.so.[0-9])
shopt -s nullglob

micromamba create -y -q -p "$work/env" -c conda-forge libaprutil=1.6.3=h57e58d3_0 libexpat=2.8.5
echo "flags: $(grep '^Libs:' env/lib/pkgconfig/apr-util-1.pc | grep -o -- -lexpat)" | tee seen
echo "with its dependencies: $(libraries)" | tee -a seen
micromamba install -y -q -p "$work/env" -c conda-forge expat=2.8.5
echo "with the package expat: $(libraries)" | tee -a seen
printf '%s\n' 'flags: -lexpat' 'with its dependencies: libexpat.so.1' 'with the package expat: libexpat.so libexpat.so.1' | cmp - seen
