#pragma once

#include "frame/session/sessioninput.h"
#include "setup/deploy/deploypage.h"
#include "setup/diagram/diagramview.h"
#include "support/clirun.h"
#include "support/fakenodes.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"

#include <QCheckBox>

namespace das::test {

using namespace Qt::StringLiterals;

/// The simulated nodes have no logs, which gives each of them a warning. The state of the six
/// servers around them is unknown.
inline const QString kDeployedHeadline = u"All 7 nodes are running. There are 7 warnings."_s;

/// A wizard on the Review page, with the sample plan and simulated nodes.
class WizardWithFakeNodes {
public:
    explicit WizardWithFakeNodes(bool choosesSsh = true)
    {
        QCOMPARE(runCliCommand({u"sample"_s, u"--out"_s, m_folder.path()}).exitCode, 0);
        QVERIFY_OK(driver.session().open(path(u"sample.dasplan"_s)));
        driver.wizard().resize(1180, 800);
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        // Clear the check box that creates the databases, because the test has no database server.
        driver.find<QCheckBox>(u"sshDeployDatabasesCheck"_s)->setChecked(false);
        if (choosesSsh)
            chooseSsh();
    }

    QString path(const QString &name) const { return m_folder.filePath(name); }
    QString nodeAddress(const QString &node) const { return plan().node(node)->ip; }
    void enterPasswords()
    {
        driver.session().passwords().set(kDatabasePasswordName, u"mysql-pass"_s);
        driver.session().passwords().set(kSvnPasswordName, u"svn-pass"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(page()->isComplete(), qPrintable(page()->reasonNotReady()),
                                  kBackgroundWorkTimeoutMs);
        nodes.prepareForDeployment(deploymentInputFromSession(driver.session()));
    }
    void waitUntilNodesAreReady() { driver.waitForDetail(u"7 hosts are ready"_s); }
    bool hasRun(const QString &address, const QString &command) const
    {
        return nodes.lastArguments(address, command).contains(command);
    }
    void waitForEndOfRun(const QString &expectedHeadline)
    {
        QTRY_VERIFY_WITH_TIMEOUT(!page()->blocksNavigation(), kBackgroundWorkTimeoutMs);
        QVERIFY2(headline() == expectedHeadline, qPrintable(headline() + u' ' + detail()));
    }
    /// Presses Next, accepts all questions, and waits for the given headline.
    void deployAndExpectHeadline(const QString &expectedHeadline)
    {
        driver.dialogs().shouldAcceptQuestions = true;
        page()->validatePage();
        waitForEndOfRun(expectedHeadline);
    }
    const ClusterPlan &plan() const { return driver.session().plan(); }
    DeployPage *page() { return qobject_cast<DeployPage *>(driver.wizard().page(u"review"_s)); }
    QString headline() { return driver.headline(); }
    QString detail() { return driver.detail(); }
    QString cardLabel(const QString &node)
    {
        return driver.find<DiagramView>(u"sshDeployView"_s)->card(u"node:"_s + node).label;
    }
    void chooseSsh() { driver.click(u"rolloutTargetRadio"_s); }
    void waitForHeadline(const QString &text)
    {
        QTRY_COMPARE_WITH_TIMEOUT(headline(), text, kBackgroundWorkTimeoutMs);
    }
    void checkAgain()
    {
        const bool showsResult = driver.find(u"returnToReviewButton"_s)->isVisible();
        driver.click(showsResult ? u"returnToReviewButton"_s : u"testAllButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!detail().contains(u"Checking the hosts"_s),
                                 kBackgroundWorkTimeoutMs);
    }

    QTemporaryDir m_folder;
    FakeNodes nodes;
    mutable WizardDriver driver;
};

} // namespace das::test
