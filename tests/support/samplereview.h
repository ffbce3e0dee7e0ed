#pragma once

#include "setup/deploy/readinesspanel.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/timeouts.h"
#include "support/wizarddriver.h"

#include <QTabBar>
#include <QTemporaryDir>
#include <QTest>

namespace das::test {

/// A window with the sample plan, whose pack lacks all jars.
struct SampleReview {
    SampleReview()
    {
        QCOMPARE(runCliCommand({u"sample"_s, u"--out"_s, folder.path()}).exitCode, 0);
        QVERIFY_OK(session.open(path(u"sample.dasplan"_s)));
        driver.wizard().resize(1366, 768);
    }

    QString path(const QString &name) const { return folder.filePath(name); }

    void openWithPasswords()
    {
        session.passwords().set(kDatabasePasswordName, u"mysql-pass"_s);
        session.passwords().set(kSvnPasswordName, u"svn-pass"_s);
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        driver.fill(u"writeFolderEdit"_s, path(u"out"_s));
        waitUntilReady();
    }

    void waitUntilReady()
    {
        QTRY_VERIFY2_WITH_TIMEOUT(driver.isNextEnabled(),
                                  qPrintable(driver.reason() + driver.detail()),
                                  kBackgroundWorkTimeoutMs);
    }

    void createBundles()
    {
        waitUntilReady();
        driver.next();
        QVERIFY2(driver.wizard().isNavigationBlocked(), qPrintable(driver.reason()));
        QTRY_VERIFY_WITH_TIMEOUT(driver.find(u"resultSteps"_s)->isVisible(),
                                 kBackgroundWorkTimeoutMs);
    }

    /// Returns the titles of the tabs, with the current one in brackets.
    QString tabs()
    {
        const auto *bar = driver.find<QTabBar>(u"reviewTabs"_s);
        QStringList titles;
        for (int i = 0; i < bar->count(); ++i)
            titles.append(i == bar->currentIndex() ? u"[%1]"_s.arg(bar->tabText(i))
                                                   : bar->tabText(i));
        return titles.join(u", "_s);
    }

    QStringList problemLines()
    {
        QStringList lines;
        for (const CheckRow &row : driver.find<ReadinessPanel>(u"readiness"_s)->rows()) {
            if (row.isProblem())
                lines.append(row.title);
        }
        return lines;
    }

    QTemporaryDir folder;
    WizardDriver driver;
    PlanSession &session = driver.session();
};

} // namespace das::test
