#!/bin/sh
# Provides GCC 16 and CMake 4.4, which the build requires and Debian 12 and 13 lack. If the PATH has older ones, both come from
# conda-forge, and are kept in ~/.cache/das-setup (1.2 GB). prepare.sh sources this file.

gcc_version=16
cmake_version=4.4
tools_folder=${XDG_CACHE_HOME:-${HOME:-}/.cache}/das-setup/gcc-$gcc_version-cmake-$cmake_version

# is_at_least VERSION MINIMUM: compares two version numbers. An empty VERSION is the oldest.
is_at_least() { printf '%s\n' "$2" "$1" | sort -V -C; }

# is_new_compiler COMMAND: succeeds if the compiler exists and has the required version. CMake checks its make.
is_new_compiler() { is_at_least "$($1 -dumpversion 2>/dev/null)" "$gcc_version"; }

# Prints a line for each of the two tools that is missing or too old.
list_missing_tools() {
    is_new_compiler "${CXX:-c++}" || echo "  GCC $gcc_version or later, as ${CXX:-c++} or in the variable CXX"
    is_at_least "$(cmake --version 2>/dev/null | awk 'NR == 1 { print $3 }')" "$cmake_version" || echo "  CMake $cmake_version or later"
}

# Exits with instructions unless the tools are in the PATH, have been downloaded, or can be downloaded. It changes nothing.
check_build_tools() {
    missing_tools=$(list_missing_tools)
    [ -n "$missing_tools" ] && [ ! -f "$tools_folder/complete" ] && ! command -v micromamba >/dev/null || return 0
    cat >&2 <<END
Nothing was installed, because the build needs these tools:
$missing_tools
Put them into your PATH, and run this script again. Or put the program micromamba there: this script then downloads both tools from
conda-forge into $tools_folder. The manual of Mamba explains how to get micromamba, which is a single file.
END
    exit 1
}

# Downloads the tools into $tools_folder, whose folder bin then has c++, cmake, cpack and ctest. Each tool has its own environment,
# so that the linker does not find the libraries of CMake before those of the system.
download_build_tools() {
    echo "Downloading GCC $gcc_version and CMake $cmake_version from conda-forge into $tools_folder"
    rm -rf "$tools_folder" && mkdir -p "$tools_folder/bin" || return
    for package in "gxx=$gcc_version" "cmake=$cmake_version"; do
        micromamba create --yes --quiet --prefix "$tools_folder/${package%=*}" --override-channels --channel conda-forge "$package" || return
    done
    # conda-forge's file "specs" would make each program search this folder for its libraries, also on other computers.
    rm -f "$tools_folder"/gxx/lib/gcc/*/*/specs
    # Debian's Qt needs the system's C library, and not the older one that comes with the compiler.
    # shellcheck disable=SC2016 # The new script expands the variables.
    printf '%s\n' '#!/bin/sh' 'exec "${0%/*}/../gxx/bin/g++" --sysroot=/ "$@"' >"$tools_folder/bin/c++" &&
        chmod +x "$tools_folder/bin/c++" &&
        ln -s ../cmake/bin/cmake ../cmake/bin/cpack ../cmake/bin/ctest "$tools_folder/bin" &&
        touch "$tools_folder/complete"
}

# Puts the tools from conda-forge first in the PATH, unless it has new enough ones. Exits if they cannot be downloaded.
use_build_tools() {
    [ -n "$(list_missing_tools)" ] || return 0
    if [ ! -f "$tools_folder/complete" ] && ! download_build_tools; then
        echo "The tools could not be downloaded. Correct what is reported above, and run this script again." \
            "To keep them in another folder, set XDG_CACHE_HOME." >&2
        exit 1
    fi
    export PATH="$tools_folder/bin:$PATH" CXX="$tools_folder/bin/c++"
}
