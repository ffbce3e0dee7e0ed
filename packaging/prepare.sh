#!/bin/sh
# Defines the functions that prepare a build, and fits it to this computer. The other scripts in this folder source this file.
. packaging/apt.sh
. packaging/buildtools.sh
. packaging/resources.sh

# These settings let ccache work with precompiled headers, and reuse its results in another checkout.
export CCACHE_BASEDIR="$PWD" CCACHE_DEPEND=1
export CCACHE_SLOPPINESS=pch_defines,time_macros,locale

compiler_megabytes=1600 # The largest object needs 1,340 MB with GCC 16.
test_megabytes=500      # The largest test needs 435 MB.
# The user's own number of compilers is lowered too if it does not fit.
CMAKE_BUILD_PARALLEL_LEVEL=$(count_jobs "$compiler_megabytes" "${CMAKE_BUILD_PARALLEL_LEVEL:-}")
export CMAKE_BUILD_PARALLEL_LEVEL

# has_program NAME: succeeds if the program is installed. Besides the PATH, it searches /usr/sbin and /usr/libexec, where server
# programs are installed.
has_program() { command -v "$1" >/dev/null || [ -x "/usr/sbin/$1" ] || [ -x "/usr/libexec/$1" ]; }

# missing_programs NAME...: prints those of the programs that are not installed, each after a space.
missing_programs() {
    for program; do
        has_program "$program" || printf ' %s' "$program"
    done
}

# can_hold_test_files FOLDER: succeeds if the tests can use FOLDER as their TMPDIR. They need 2 GB there, run programs from it, and
# write in it as several users.
can_hold_test_files() {
    [ "$(stat -L -c %a "$1" 2>/dev/null)" = 1777 ] && [ -w "$1" ] && [ "$(df -Pk "$1" | awk 'NR == 2 { print $4 }')" -gt 7000000 ] &&
        ! grep -q " $1 .*noexec" /proc/mounts
}

# Sets TMPDIR to a folder in memory, if there is a suitable one and memory to spare. The tests write and flush many small files,
# which costs less there.
keep_test_files_in_memory() {
    spare_megabytes=$(($(available_megabytes) - test_megabytes * $(count_jobs "$test_megabytes")))
    if [ -z "${TMPDIR:-}" ] && [ "$spare_megabytes" -gt 7000 ] && can_hold_test_files /dev/shm; then
        export TMPDIR=/dev/shm
    fi
}

# Turns ccache off if it cannot write its cache, for example in a read-only home folder. Every compilation would fail otherwise.
disable_unwritable_cache() {
    has_program ccache && [ -z "${CCACHE_READONLY:-}" ] || return 0
    cache_folder=$(ccache --get-config cache_dir) || cache_folder=
    if ! mkdir -p "$cache_folder" 2>/dev/null || [ ! -w "$cache_folder" ]; then
        export CCACHE_DISABLE=1
    fi
}

# prepare_build FILE...: installs the packages of the build and those that the files list, and provides GCC and CMake. The tools are
# downloaded last, because micromamba needs the package ca-certificates.
prepare_build() {
    check_build_tools
    install_missing packaging/packages-build "$@"
    use_build_tools
}

# configure_release PROGRAMS: configures the release build. Exits with a list of what is missing if a build tool, a library
# or one of the space-separated PROGRAMS is not installed. dependencies.cmake lists the missing libraries.
configure_release() {
    disable_unwritable_cache
    # CMake keeps the compiler of a build folder, so a folder with an older one is configured anew.
    configured_compiler=$(awk -F = '/^CMAKE_CXX_COMPILER:/ { print $2 }' build/release/CMakeCache.txt 2>/dev/null) || true
    fresh=
    [ -z "$configured_compiler" ] || is_new_compiler "$configured_compiler" || fresh=--fresh
    missing=$(missing_programs ninja)
    is_configured=false
    if [ -z "$missing" ] && cmake --preset release $fresh; then
        is_configured=true
    fi
    # shellcheck disable=SC2086 # The list must be split into words.
    missing=$missing$(missing_programs $1)
    if [ -z "$missing" ] && $is_configured; then
        [ "$(available_megabytes)" -ge "$compiler_megabytes" ] ||
            echo "Only $(available_megabytes) MB of memory are available. The compiler needs up to $compiler_megabytes MB, and may be killed."
        return 0
    fi

    {
        echo
        [ -z "$missing" ] || echo "Install these programs, and run this script again:$missing"
        if [ -n "$conflicts" ]; then
            printf 'These packages were not installed, because this script never removes one of yours:\n%s' "$conflicts"
            echo "If you can do without those that would be removed, install the missing ones with apt, and run this script again."
        fi
        cat <<END
If you cannot build DAS Setup here, build the portable archive on a computer with Debian 12: sh packaging/portable.sh
You can then unpack it on any x86-64 Linux, and run it without root.
END
    } >&2
    exit 1
}
