#pragma once

#include "base/plan/sampleplan.h"
#include "frame/page/planpage.h"
#include "frame/session/connectiontests.h"
#include "frame/window/wizardwindow.h"
#include "setup/output/samplepackzip.h"
#include "support/timeouts.h"
#include "support/windowtexts.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QTest>

namespace das::test {

using namespace Qt::StringLiterals;

inline constexpr QSize kDefaultWindowSize(1180, 800);

/// Notices whether any widget is laid out while the object exists.
class LayoutRequestSpy : public QObject {
public:
    LayoutRequestSpy() { qApp->installEventFilter(this); }

    bool hasSeenRequest = false;

protected:
    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        hasSeenRequest |= event->type() == QEvent::LayoutRequest;
        return false;
    }
};

/// Processes events until the layouts are at rest. That can take several passes, because a layout
/// whose size changes asks the layout around it for another one.
inline void settleLayouts()
{
    QVERIFY(QTest::qWaitFor(
        [] {
            LayoutRequestSpy spy;
            QTest::qWait(0);
            return !spy.hasSeenRequest;
        },
        kBackgroundWorkTimeoutMs));
}

/// Shows the pages of the wizard one after the other, with the sample plan.
class PageWalker {
public:
    PageWalker()
    {
        session.connectionTests().setTaskFactory(
            [](const ProbeInput &) { return QList<ProbeTask>(); });
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        plan.source = writeSamplePack(settings.path(u"pack"_s)).value_or(QString());
        session.start(plan);
    }

    template <typename Inspector>
    void visitPages(Inspector inspect)
    {
        WizardWindow window(session, *contents);
        SetupWizard &wizard = window.wizard();
        wizard.resize(kDefaultWindowSize);
        wizard.show();
        for (const QString &id : wizard.stepIds()) {
            session.visitedSteps().add(id);
            QVERIFY(wizard.goToStep(id));
            QTRY_VERIFY(wizard.page(id)->status().state != State::Running);
            settleLayouts();
            inspect(wizard, id);
        }
        wizard.goToField(u"cluster/domain"_s);
        settleLayouts();
        inspect(wizard, u"nodes"_s);
        wizard.showStartPage();
        settleLayouts();
        inspect(wizard, u"all clusters"_s);
    }

    TemporarySettings settings;
    PlanSession session;
    std::shared_ptr<const WindowContents> contents = testedWindowContents(session);
};

inline QString describeTexts(const QString &page, const QList<WindowText> &texts)
{
    QString lines;
    for (const WindowText &windowText : texts)
        lines += page + u": "_s + windowText.place + u": "_s + windowText.text + u'\n';
    return lines;
}

/// If `lines` is not empty, prints it and fails the test. QVERIFY2 is not used, because it
/// truncates long messages.
inline void failIfNotEmpty(const QString &lines)
{
    if (lines.isEmpty())
        return;
    for (const QString &line : lines.split(u'\n', Qt::SkipEmptyParts))
        qWarning("%s", qPrintable(line));
    QFAIL("see the lines above");
}

} // namespace das::test
