#pragma once

#include "base/pack/home.h"
#include "base/plan/planjson.h"
#include "base/plan/planpaths.h"
#include "base/profile/profilecatalog.h"
#include "cli/frame/cli.h"
#include "setup/change/planapplier.h"
#include "support/localpair.h"
#include "support/networksandbox.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/samplekeystores.h"
#include "support/standinjava.h"
#include "support/standinpack.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

namespace das::test {

using namespace Qt::StringLiterals;

/// A stand-in for ssh that runs the remote command on this computer.
inline const QByteArray kLocalSsh = R"sh(#!/bin/sh
for command; do :; done
case " $* " in *" -- "*) exec sh -c "$command" ;; esac
)sh";

inline const Secrets kPasswords{{kDatabasePasswordName, u"mysql-Passw0rd"_s},
                                {kSvnPasswordName, u"svn-Passw0rd"_s},
                                {kAdminPasswordName, u"admin-Passw0rd"_s}};

/// Returns the value of each setting that DAS Setup edits in `files`, including the passwords.
inline QMap<QString, QString> settingValues(const PackSource &files, const ProductProfile &profile)
{
    PackFiles settings(files, profile);
    const InstalledSettings installed = readHome(settings, profile).names;
    const ClusterPlan plan;
    const Secrets secrets;
    const TemplateVariables variables =
        TemplateVariableBuilder(profile, plan, secrets, installed).forNode({});
    QMap<QString, QString> values;
    for (const EditRule &rule : profile.settingRules) {
        const ConfigValue value = settings.value(rule, variables);
        values[rule.op.id] = value.exists ? u'=' + value.text.trimmed() : u"missing"_s;
    }
    // The number of task servers is only ever lowered (facts: clustering, task servers).
    values.remove(u"tasks.serverCount"_s);
    return values;
}

/// A base class for tests in which two people deploy a pair, to folders or over a simulated SSH.
class PlanLawFixture {
protected:
    enum class Person : quint8 {
        Author,    ///< Has the product pack, the keystore and all passwords.
        Colleague, ///< Has only the plan.
    };

    NetworkSandbox m_network;
    const QByteArray m_searchPath = qgetenv("PATH");
    std::unique_ptr<LocalPair> m_pair;
    std::unique_ptr<StandInJava> m_java;
    ClusterPlan m_plan;
    bool m_isOverSsh = false;
    QByteArray m_keystore;
    Secrets m_passwords;
    QList<std::pair<QString, QByteArray>> m_edits; ///< The files and texts of the edits by hand.

    const ProductProfile &profile() const { return *profileById(m_plan.product); }
    QString keystorePath(const NodePlan &node) const
    {
        return node.home + u'/' + deployedKeystorePaths(profile()).first();
    }

    CliRun run(Person person, const QString &command) const
    {
        const QString folder = m_pair->path(person == Person::Author ? u"."_s : u"colleague"_s);
        const QString planFile = folder + u"/pair.dasplan"_s;
        QDir().mkpath(folder);
        if (!writeFile(planFile, planToJson(m_plan), kPublicFileMode))
            qFatal("The plan cannot be saved.");
        QStringList arguments = command.split(u' ') << planFile;
        if (person == Person::Author && !command.startsWith("undo --local"_L1))
            arguments += {u"--secrets"_s, m_pair->path(u"passwords.json"_s)};
        if (command.startsWith("deploy"_L1))
            arguments += m_isOverSsh ? u"--no-databases --skip-host-checks"_s.split(u' ')
                                     : QStringList(u"--local"_s);
        if (command.startsWith("deploy"_L1) && !command.contains("--dry-run"_L1)) {
            arguments += u"--accept registry-loss --accept data-left-behind"_s.split(u' ');
            if (m_isOverSsh)
                arguments += {u"--accept"_s, u"root"_s};
        }
        return runCliCommand(arguments);
    }

    void savePasswords() const
    {
        QJsonObject json;
        for (const auto &[name, password] : m_passwords.asKeyValueRange())
            json[name] = password;
        QVERIFY_OK(writeFile(m_pair->path(u"passwords.json"_s), QJsonDocument(json).toJson(),
                             kPrivateFileMode));
    }

    /// Deploys a pair of `product` for the first time. The stand-in for Java can start only the
    /// sample pack, so that is the product over SSH.
    void createCluster(bool isOverSsh, const QString &product)
    {
        m_isOverSsh = isOverSsh;
        m_edits.clear();
        m_passwords = kPasswords;
        m_pair = std::make_unique<LocalPair>(product);
        m_pair->addLaunchers();
        m_plan = m_pair->plan;
        m_plan.source = u"pack"_s;
        // With one analyzer, the symbolic link is optional.
        m_plan.pattern = Pattern::Custom;
        m_plan.nodes.last().roles.setFlag(Role::Analyzer, false);
        m_plan.spark.masterCount = 1;
        m_plan.spark.symbolicLink.clear();
        m_plan.security.hasCustomAdminPassword = true;
        if (isOverSsh)
            prepareHosts();
        if (QFileInfo::exists(keystorePath(m_plan.nodes.first())) || !isOverSsh) {
            addSampleKeystore(m_plan, m_pair->folder.path());
            m_passwords[kKeystorePasswordName] = QString::fromLatin1(kSampleKeystorePassword);
        }
        savePasswords();
        const CliRun first = run(Person::Author, u"deploy --yes"_s);
        QVERIFY2(first.exitCode == ExitDone, (first.err + first.out).constData());
        m_keystore = readFile(keystorePath(m_plan.nodes.first())).value_or(QByteArray());
    }

    void stopCluster()
    {
        m_java.reset();
        qputenv("PATH", m_searchPath);
    }

    void prepareHosts()
    {
        m_java = std::make_unique<StandInJava>();
        const QString bin = m_pair->path(u"bin"_s);
        QVERIFY(QDir().mkpath(bin));
        QVERIFY_OK(writeFile(bin + u"/ssh"_s, kLocalSsh, kPublicFileMode | QFile::ExeOwner));
        qputenv("PATH", bin.toUtf8() + ':' + m_searchPath);
        m_plan.connection().driverJar = u"mysql-connector-java-5.1.49.jar"_s;
        QVERIFY_OK(
            writeFile(m_pair->path(m_plan.connection().driverJar), standInJar(), kPublicFileMode));
        QCOMPARE(runCliCommand({u"sample"_s, u"--out"_s, m_pair->path(u"sample"_s)}).exitCode, 0);
        m_plan.source = u"sample/wso2das-3.0.0-sample.zip"_s;
        for (NodePlan &node : m_plan.nodes)
            node.home = m_pair->path(u"hosts/"_s + node.id);
        giveNodesDistinctPorts(m_plan);
        m_plan.cluster.javaHome = m_java->home();
        m_plan.ssh.user = u"admin"_s;
        m_plan.ssh.installsService = false;
        m_plan.ssh.managesHostsFile = false;
        m_plan.ssh.timeoutSeconds = 60;
    }

    /// Verifies that each node has the values of a first deployment of the plan, with the first
    /// passwords and key, and that it has kept the edits.
    void verifyNodes() const
    {
        ClusterPlan plan = m_plan;
        resolvePlanPaths(plan, m_pair->path(u"pair.dasplan"_s));
        const std::unique_ptr<PackSource> pack = openPack(m_pair->path(m_plan.source)).value();
        for (const NodePlan &node : std::as_const(plan.nodes)) {
            const Result<ChangeSet> first = applyPlan(profile(), plan, node, m_passwords, *pack);
            QVERIFY_OK(first);
            const QMap<QString, QString> expected =
                settingValues(withChanges(*pack, first->files), profile());
            const QMap<QString, QString> actual =
                settingValues(*openPack(node.home).value(), profile());
            for (const QString &id : expected.keys())
                QVERIFY2(actual[id] == expected[id], qPrintable(u"%1: %2 is %3, not %4"_s.arg(
                                                         node.id, id, actual[id], expected[id])));
            QCOMPARE(readFile(keystorePath(node)).value_or(QByteArray()), m_keystore);
            const QString datasources = node.home + u'/' + profile().configuration +
                                        u"/datasources/master-datasources.xml"_s;
            QVERIFY(!QFileInfo(datasources).permission(QFile::ReadOther));
        }
        for (const auto &[path, line] : m_edits)
            QVERIFY2(readFile(path).value().contains(line), qPrintable(path));
    }
};

} // namespace das::test
