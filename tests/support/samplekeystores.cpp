#include "support/samplekeystores.h"

#include "base/support/fileio.h"

#include <QCoreApplication>
#include <QDate>
#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

/// A script that creates the keystores for all tests. stock.jks and trust.jks imitate the default
/// keystore and truststore of a WSO2 product pack.
const QString kCreateKeystoresScript =
    u"keytool() { command keytool -J-XX:TieredStopAtLevel=1 \"$@\" 2>&1; }\n"
    "key() { file=$1 alias=$2; shift 2\n"
    "    keytool -genkeypair -keystore $file -alias $alias -storepass Key-Secret-1 -keysize 1024 "
    "-keyalg RSA -validity 500 \"$@\"; }\n"
    "stock='-storetype JKS -storepass wso2carbon'\n"
    "jks='-storetype JKS -keypass Key-Secret-1'\n"
    "keytool -genkeypair -keystore stock.jks $stock -keypass wso2carbon -alias wso2carbon -keyalg "
    "EC -validity 500 -dname 'CN=localhost, O=WSO2'\n"
    "keytool -exportcert -keystore stock.jks $stock -alias wso2carbon -file stock.cer\n"
    "key own.jks das $jks -dname CN=own\n"
    "keytool -exportcert -keystore own.jks -storepass Key-Secret-1 -alias das -file partner.cer\n"
    "keytool -importcert -noprompt -keystore trust.jks $stock -alias wso2carbon -file stock.cer\n"
    "keytool -importcert -noprompt -keystore trust.jks $stock -alias partner -file partner.cer\n"
    "key cluster.jks wso2carbon $jks -dname CN=cluster\n"
    "key usage.jks das $jks -dname CN=usage -ext "
    "KeyUsage:critical=digitalSignature,keyEncipherment\n"
    "key expired.p12 1 -storetype PKCS12 -dname CN=old -startdate -600d\n"
    "key keypass.jks das -storetype JKS -keypass Another-Secret -dname CN=keypass\n"
    "cp own.jks two.jks\n"
    "key two.jks example.com $jks -dname CN=second\n"
    "cp two.jks issued.jks\n"
    "key issued.jks leaf $jks -dname CN=leaf -signer das\n"
    "for alias in das example.com; do keytool -delete -keystore issued.jks -storepass Key-Secret-1 "
    "-alias $alias; done\n"
    "echo text >text.jks\n"_s;

} // namespace

QByteArray sampleKeystore(const QString &name)
{
    // The certificates expire, so the name of their folder depends on the date as on the script.
    static const QString folder =
        u"%1/keystores-%2"_s.arg(QCoreApplication::applicationDirPath())
            .arg(qHashMulti(0, kCreateKeystoresScript, QDate::currentDate()));
    if (!QFileInfo::exists(folder)) {
        const QTemporaryDir newFolder(folder);
        if (!newFolder.isValid())
            qFatal("%s", qPrintable(newFolder.errorString()));
        QProcess shell;
        shell.setWorkingDirectory(newFolder.path());
        shell.start(u"/bin/sh"_s, {u"-ec"_s, kCreateKeystoresScript});
        if (!shell.waitForFinished(-1) || shell.exitCode() != 0)
            qFatal("The keystores cannot be created: %s", shell.readAll().constData());
        QDir().rename(newFolder.path(), folder); // This fails if another test was faster.
    }
    return readFile(folder + u'/' + name).value();
}

void addSampleKeystore(ClusterPlan &plan, const QString &planFolder)
{
    plan.security.keystore = u"cluster.jks"_s;
    if (!writeFile(planFolder + u'/' + plan.security.keystore,
                   sampleKeystore(plan.security.keystore), kPrivateFileMode))
        qFatal("The keystore cannot be written.");
}

} // namespace das::test
