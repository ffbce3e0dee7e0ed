#!/bin/sh
# Tests a built das-setup with a cluster of real servers. README.md describes the scenarios.
# Usage: sh tests/realcluster/run.sh DAS-SETUP SCENARIO [STEP...]
set -eu
here=$(dirname "$0")
# shellcheck source=tests/realcluster/requirements.sh
. "$here/requirements.sh"
check_requirements
exec python3 -B "$here/run.py" --store "$store" --stock "${DAS_SETUP_STOCK:-/nonexistent}/wso2das-3.1.0" "$@"
