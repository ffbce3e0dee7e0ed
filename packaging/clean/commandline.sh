#!/bin/sh
# Runs the installed das-setup with the sample plan, as a new user would.
set -eu
cd "$HOME"
das-setup --version
das-setup sample --out sample
das-setup check sample/sample.dasplan >issues
das-setup databases sample/sample.dasplan | grep -q "CREATE DATABASE"
DAS_SETUP_MYSQL_PASSWORD=sample DAS_SETUP_SVN_PASSWORD=sample das-setup bundle sample/sample.dasplan --out bundles
test -s bundles/receiver1.zip

# Check that the connection test can be run. It is expected to fail, because no server listens on 127.0.0.1.
sed 's/"host": "[^"]*"/"host": "127.0.0.1"/' sample/sample.dasplan >local.dasplan
DAS_SETUP_MYSQL_PASSWORD=sample das-setup test local.dasplan --only databases >report && exit 1
grep -q '^failed  *databases  127.0.0.1:3306' report
