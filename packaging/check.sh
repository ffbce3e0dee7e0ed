#!/bin/sh
# Runs the checks that take too long for packaging/test.sh. Run test.sh in this folder first. The script needs Debian 12.
# Usage: sh packaging/check.sh [STEP...]. Without arguments it runs the steps of CI; release.sh runs the remaining steps.
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
prepare_build packaging/packages-test packaging/packages-check packaging/packages-cluster
export DAS_REQUIRE_SERVERS=1 # The servers are installed now, so a missing server is a failure.

# Checks the format and the class names of the C++ sources, and lints the shell scripts.
style() {
    git ls-files '*.cpp' '*.h' | xargs clang-format-22 --dry-run -Werror
    # The compiler cannot see that two libraries define a class of the same name, and the linker then mixes their functions.
    git grep -h -E '^(class|struct) [A-Za-z0-9]+( final)? [:{]' -- 'app/*.h' 'model/*.h' 'wizard/*.h' |
        awk 'seen[$2]++ { print "Two classes are named " $2 ". Rename one."; code = 1 } END { exit code }'
    shellcheck -x packaging/*.sh packaging/clean/* packaging/debian/*inst packaging/portable/*.sh tests/realcluster/*.sh tests/hosts/*.sh
}

# Checks on real servers that the connection tests and validation rules agree with the products' own clients.
servers() {
    install_missing packaging/packages-servers
    sh tests/realservers/run.sh build/release/app/das-setup
}

# Deploys a pair of real servers with the commands of the page "Deploy over SSH", and checks that it stores an event.
cluster() { sh tests/realcluster/run.sh build/release/app/das-setup readme; }

# Builds the Java helper while JAVA_HOME is a JDK 8, as it is for most users. The step "cluster" has downloaded that JDK.
java8() (
    . tests/realcluster/requirements.sh
    folder=$(mktemp -d)
    trap 'rm -r "$folder"' EXIT
    JAVA_HOME=$store/java cmake -G Ninja -B "$folder" -DBUILD_TESTING=OFF >/dev/null
    grep -F "Java_JAVAC_EXECUTABLE:FILEPATH=$store/java/" "$folder/CMakeCache.txt"
    cmake --build "$folder" --target das_jdbc
)

# Runs the real-server scenarios that the step "cluster" does not cover.
more_clusters() {
    for scenario in seven pair full-stop zips seven-one-folder keys encrypted rebuilt imported-pair first-hour sandbox administrator states-pair states-seven found-hadoop hbase-pair changes host-failures second-cluster; do
        sh packaging/testcluster.sh "$scenario"
    done
}

# Checks that the screenshots of the user's guide can be regenerated.
pictures() {
    folder=$(mktemp -d)
    sh packaging/pictures.sh "$folder"
    for picture in resources/guide/pictures/*.png; do
        test -s "$folder/${picture##*/}"
    done
    rm -r "$folder"
}

# Builds and lints the Debian packages.
packages() {
    sh packaging/package.sh
    sh packaging/checkpackage.sh
}

# Installs the packages in a clean Debian, and deploys with them.
installation() { sh packaging/trypackage.sh; }

# Builds the portable archive, and tries it in a clean Debian 11.
portable() {
    sh packaging/portable.sh
    sh packaging/tryportable.sh
}

# Tests deployments to simulated hosts.
hosts() {
    as_root=
    [ "$(id -u)" -eq 0 ] || as_root=sudo
    download_drivers
    # The 900-second timeout is only a guard against a hanging test.
    $as_root env DAS_SETUP_DRIVERS="$DAS_SETUP_DRIVERS" timeout 900 python3 -B tests/hosts/run.py build/release/app/das-setup
}

# Tests simulated hosts that were restored, cloned, renumbered or switched off.
years() {
    as_root=
    [ "$(id -u)" -eq 0 ] || as_root=sudo
    $as_root timeout 1800 python3 -B tests/hosts/run.py build/release/app/das-setup --years
}

# Checks that a second build gives identical packages.
reproducible() { sh packaging/samepackage.sh; }

# Checks that packaging/run.sh and packaging/test.sh, which the README tells newcomers to run, work in a clean Debian 12 and 13,
# as root and as a user with sudo.
readme() {
    for release in bookworm trixie; do
        sh packaging/tryreadme.sh "$release" root
        sh packaging/tryreadme.sh "$release" newcomer
    done
}

# Checks that the same two commands work with one core, little memory, no privileges and unusual settings.
hostile() { sh packaging/tryreadme.sh trixie root hostile; }

# Builds the tests that packaging/test.sh leaves out.
all_tests() { build_with release all; }

# Downloads the JDBC drivers that tst_jdbcdrivers, tst_vendordrivers and the simulated hosts run, and names their folder.
download_drivers() {
    export DAS_SETUP_DRIVERS="$PWD/build/drivers"
    for driver in mysql:mysql-connector-java:5.1.49 mysql:mysql-connector-java:8.0.17 com.mysql:mysql-connector-j:8.0.33 \
        org.mariadb.jdbc:mariadb-java-client:2.7.12 com.oracle.ojdbc:ojdbc8:19.3.0.0 com.microsoft.sqlserver:mssql-jdbc:12.10.1.jre8; do
        mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy -Dartifact="$driver" -DoutputDirectory="$DAS_SETUP_DRIVERS"
    done
}

# Prints how many tests run at once. Many of them wait for servers, so three share a core.
count_crowded_jobs() { count_jobs "$test_megabytes" $((3 * $(available_cores))); }

# Runs the tests that packaging/test.sh leaves out.
slow() (
    all_tests
    download_drivers
    keep_test_files_in_memory
    ctest --preset release -L 'variants|slow' -LE long -j "$(count_crowded_jobs)"
)

# Runs the longest scenarios, and repeats some of the other tests with other shells, awks, products and sizes.
long() (
    all_tests
    download_drivers
    keep_test_files_in_memory
    ctest --preset release -L long -j "$(count_crowded_jobs)"
)

# Checks that the quick tests and their variants depend neither on their order nor on the speed of this computer. They run twice,
# with three tests on each core. The functions of a test run in a random order and then in its reverse, so that each function comes
# after each other one once.
shuffled() (
    all_tests
    download_drivers
    keep_test_files_in_memory
    now=$(date +%s)
    for seed in "$now" "-$now"; do
        echo "DAS_SETUP_SHUFFLE=$seed"
        DAS_SETUP_SHUFFLE=$seed ctest --preset release -LE slow -j "$(count_crowded_jobs)" --schedule-random
    done
)

# build_with PRESET TARGET: configures the preset and builds the target.
build_with() {
    cmake --preset "$1" && nice cmake --build --preset "$1" --target "$2"
}

# Compiles each source by itself, as a plain "cmake -B build" does. The unity builds of all other steps hide missing includes.
non_unity() { build_with dev all; }

# Runs the quick tests and their variants with the address and undefined-behaviour sanitizers.
sanitizers() {
    build_with asan all
    ctest --preset asan -LE "slow|broad" -j "$(nproc)"
}

fuzz() { sh packaging/fuzz.sh; }

# Runs the tests that use several threads with the thread sanitizer.
threads() {
    build_with tsan das_quick_tests
    ctest --preset tsan -j "$(nproc)" -L threads
}

lint() { sh packaging/lint.sh; }
analyzer() { sh packaging/lint.sh --analyzer; }

# run STEP...: runs the steps, and prints the cost of each. The CPU time lacks the processes that a step has detached.
run() {
    for step; do
        printf '\n== %s (%s)\n' "$step" "$(date +%T)"
        (
            begin=$(date +%s)
            "$step"
            times >"build/times-$step" # In a pipe, "times" would report those of a new shell.
            awk -F '[ms ]+' -v step="$step" -v wall=$(($(date +%s) - begin)) '
                { cpu += ($1 + $3) * 60 + $2 + $4 }
                END { printf "== %s took %d s of CPU time and %d s of wall time\n", step, cpu, wall }' "build/times-$step"
        )
    done
}

mkdir -p build
if [ $# -gt 0 ]; then
    run "$@"
    exit
fi
run style

# The steps "cluster" and "hosts" wait for downloads and servers much of the time. Steps that only compute run beside it, at a low priority.
nice sh packaging/check.sh packages all_tests lint >build/beside-cluster.log 2>&1 &
status=0
sh packaging/check.sh cluster hosts || status=$?
wait $! || status=$?
cat build/beside-cluster.log
[ "$status" = 0 ] || exit "$status"

run java8 slow
