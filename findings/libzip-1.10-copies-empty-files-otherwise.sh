#!/usr/bin/env bash
# libzip 1.10 and later compress an empty file to two bytes, but write no bytes when they copy the same entry from another
# zip with zip_source_zip(). A program that copies unchanged entries, instead of compressing them again, therefore gets
# a different zip from the same files: it is two bytes shorter for each empty file. libzip 1.9.2 writes the same zip both ways.
# Seen:
#   libzip 1.9.2: written 118 bytes, copied 118
#   libzip 1.10.1: written 118 bytes, copied 116
#   libzip 1.11.2: written 118 bytes, copied 116
# Needs: micromamba, gcc.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat > copy.c <<'C'
#include <stdio.h>
#include <stdlib.h>
#include <zip.h>

/* Creates a zip with one empty file in `bytes`, and returns its size. The file is copied from `from` unless that is NULL. */
static size_t make(char **bytes, zip_t *from)
{
    zip_error_t error;
    zip_error_init(&error);
    zip_source_t *target = zip_source_buffer_create(NULL, 0, 0, &error);
    zip_t *zip = zip_open_from_source(target, ZIP_TRUNCATE, &error);
    zip_source_keep(target);
    zip_source_t *file = from ? zip_source_zip(zip, from, 0, 0, 0, -1) : zip_source_buffer(zip, "", 0, 0);
    zip_int64_t index = zip_file_add(zip, "empty.txt", file, ZIP_FL_ENC_UTF_8);
    zip_set_file_compression(zip, index, ZIP_CM_DEFLATE, 6);
    zip_file_set_dostime(zip, index, 0, 33, 0);
    if (zip_close(zip) != 0)
        exit(1);
    zip_stat_t status;
    zip_stat_init(&status);
    zip_source_stat(target, &status);
    *bytes = malloc(status.size);
    zip_source_open(target);
    return zip_source_read(target, *bytes, status.size);
}

int main(void)
{
    char *written, *copied;
    size_t size = make(&written, NULL);
    zip_error_t error;
    zip_error_init(&error);
    zip_t *from = zip_open_from_source(zip_source_buffer_create(written, size, 0, &error), ZIP_RDONLY, &error);
    printf("libzip %s: written %zu bytes, copied %zu\n", zip_libzip_version(), size, make(&copied, from));
}
C
for version in 1.9.2 1.10.1 1.11.2; do
    micromamba create -y -q -p "$work/$version" -c conda-forge "libzip=$version"
    gcc -w -I "$version/include" copy.c -o "copy-$version" -L"$version/lib" -lzip -Wl,-rpath,"$work/$version/lib"
    "./copy-$version"
done | tee seen
awk '{ gsub(",", "") } $2 ~ /^1\.9/ { ok += $4 == $7 } $2 !~ /^1\.9/ { ok += $4 == $7 + 2 } END { exit ok != 3 }' seen
