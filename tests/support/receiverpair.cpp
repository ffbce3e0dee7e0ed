#include "support/receiverpair.h"

#include "base/plan/planjson.h"
#include "base/plan/secrets.h"
#include "base/support/fileio.h"
#include "support/samplehomes.h"
#include "support/standinpack.h"

#include <QDir>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

const QByteArray kHostLosingSsh = R"sh(#!/bin/sh
folder=${0%/bin/ssh}
for command; do :; done
case $command in *bash*) exit 255 ;; esac # There are no services that a tunnel could lead to.
input=$(mktemp "$folder/input.XXXXXX")
sed '/^exit$/ { n; /^}$/q; }' >"$input" # The shell code ends with these two lines.
node=receiver1
case " $* " in
*" 192.0.2.21 "*)
    node=receiver2
    [ ! -s "$folder/lose" ] || ! grep -a -q -E -f "$folder/lose" "$input" || touch "$folder/lost"
    if [ -e "$folder/lost" ]; then
        echo "ssh: connect to host 192.0.2.21 port 22: Connection timed out" >&2
        exit 255
    fi
    ;;
esac
sed -n "s/^das_main das_as_user /$node /p" "$input" >>"$folder/calls"
exec "$command" "$input"
)sh";

} // namespace

ReceiverPair::ReceiverPair()
    : plan(samplePlanWithHomes(folder.path(), {u"receiver1"_s, u"receiver2"_s}))
{
    plan.nodes[1].ip = u"192.0.2.21"_s;
    plan.spark = {};
    plan.connection().user = u"first"_s;
    createFile(u"mysql-connector-java-5.1.49.jar"_s, standInJar());
    plan.connection().driverJar = path(u"mysql-connector-java-5.1.49.jar"_s);
    plan.source = u"sample/wso2das-3.0.0-sample.zip"_s;
    if (runCliCommand({u"sample"_s, u"--out"_s, path(u"sample"_s)}).exitCode != 0)
        qFatal("there is no sample pack");
    if (!QDir(folder.path()).mkdir(u"bin"_s) ||
        !writeFile(path(u"bin/ssh"_s), kHostLosingSsh, kPublicFileMode | QFile::ExeOwner))
        qFatal("cannot create the fake ssh");
    plan.cluster.javaHome = java.home();
    plan.ssh.managesHostsFile = false;
    plan.ssh.installsService = false;
    plan.ssh.timeoutSeconds = 60;
    qputenv("PATH", path(u"bin:"_s).toUtf8() + m_searchPath);
    qputenv("XDG_DATA_HOME", path(u"data"_s).toUtf8());
    // Deliberately use the password "das", which is also a substring of the cluster domain and of
    // the paths.
    qputenv(kDatabasePasswordVariable, "das");
    qputenv(kSvnPasswordVariable, "svn-Passw0rd");
}

ReceiverPair::~ReceiverPair()
{
    qputenv("PATH", m_searchPath);
}

void ReceiverPair::createFile(const QString &name, const QByteArray &bytes) const
{
    if (!writeFile(path(name), bytes, kPublicFileMode))
        qFatal("cannot write %s", qPrintable(path(name)));
}

void ReceiverPair::savePlan() const
{
    createFile(u"cluster.dasplan"_s, planToJson(plan));
}

CliRun ReceiverPair::run(const QString &command, const QStringList &options) const
{
    savePlan();
    if (options.contains("--dry-run"_L1))
        return runWithSavedPlan(command, QStringList{u"--no-databases"_s, u"--skip-host-checks"_s} +
                                             options);
    // The servers run as the user of the test, who may be root, or unable to close ports.
    const QStringList deployOptions =
        command == "deploy"_L1 ? QStringList{u"--accept"_s, u"root"_s, u"--skip-host-checks"_s}
                               : QStringList();
    return runWithSavedPlan(command,
                            QStringList{u"--no-databases"_s, u"--yes"_s, u"--accept=event-loss"_s} +
                                deployOptions + options);
}

CliRun ReceiverPair::runWithSavedPlan(const QString &command, const QStringList &options) const
{
    return runCliCommand(QStringList{command, path(u"cluster.dasplan"_s)} + options);
}

bool ReceiverPair::hasDatabaseUser(qsizetype node, const QByteArray &user) const
{
    return readFile(plan.nodes[node].home +
                    u"/repository/conf/datasources/master-datasources.xml"_s)
        .value()
        .contains("<username>" + user + '<');
}

} // namespace das::test
