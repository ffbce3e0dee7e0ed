#!/usr/bin/env bash
# Java programs use Subclipse's svnclientadapter if SVNKit is missing. Its version 1.10.12 reports no new files with a
# command-line svn of 1.10 or later. It searches the output of `svn --version` for "version 1.1", which also matches 1.14,
# and then runs `svn status -q` as for Subversion 1.1. A program that adds the unversioned files therefore commits nothing,
# and gets no error. The same svn works if it reports the version 1.9.7.
# Seen with svn 1.14.2:
#   svn as it is: 0 new files
#   svn that calls itself 1.9.7: 1 new files
# Needs: Debian (the package libsvnclientadapter-java is unpacked, not installed), a JDK, svn 1.10 or newer.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get download libsvnclientadapter-java=1.10.12-3 > /dev/null 2>&1
dpkg-deb -x libsvnclientadapter-java_*.deb unpacked
jar=$(realpath unpacked/usr/share/java/svnClientAdapter.jar)
svnadmin create repository
svn checkout -q "file://$work/repository" checkout
touch checkout/new.txt
cat > Status.java <<'JAVA'
import java.io.File;
import java.util.Arrays;
import org.tigris.subversion.svnclientadapter.*;
import org.tigris.subversion.svnclientadapter.commandline.CmdLineClientAdapterFactory;

public class Status {
    public static void main(String[] folder) throws Exception {
        CmdLineClientAdapterFactory.setup();
        ISVNStatus[] all = SVNClientAdapterFactory.createSVNClient(CmdLineClientAdapterFactory.COMMANDLINE_CLIENT)
                .getStatus(new File(folder[0]), true, false);
        long unversioned = Arrays.stream(all).filter(one -> one.getTextStatus() == SVNStatusKind.UNVERSIONED).count();
        System.out.println(unversioned + " new files");
    }
}
JAVA
javac -cp "$jar" Status.java
mkdir older
# shellcheck disable=SC2016 # The generated script expands the variables.
printf '#!/bin/sh\n[ "$1" = --version ] && exec echo "svn, version 1.9.7 (r1800392)"\nexec %s "$@"\n' "$(command -v svn)" > older/svn
chmod +x older/svn
echo "svn as it is: $(java -cp ".:$jar" Status "$work/checkout")" | tee seen
echo "svn that calls itself 1.9.7: $(PATH="$work/older:$PATH" java -cp ".:$jar" Status "$work/checkout")" | tee -a seen
grep -qx 'svn as it is: 0 new files' seen
grep -qx 'svn that calls itself 1.9.7: 1 new files' seen
