#pragma once

#include "base/plan/sampleplan.h"
#include "frame/session/connectiontests.h"
#include "frame/session/plansession.h"
#include "support/wizarddriver.h"

#include <QAbstractButton>
#include <QApplication>
#include <QLineEdit>
#include <QtTest>

#include <memory>

namespace das::test {

/// Shows one wizard page with its own session and a sample plan. Connection tests are disabled.
template <typename Page>
struct ShownPageFixture {
    explicit ShownPageFixture(const ClusterPlan &plan = samplePlan(Pattern::FullyDistributed,
                                                                   QStringLiteral("wso2das-3.0.0")))
    {
        session.connectionTests().setTaskFactory(
            [](const ProbeInput &) { return QList<ProbeTask>(); });
        session.start(plan);
        page = std::make_unique<Page>(session);
        page->setDialogs(dialogs);
        page->resize(950, 750);
        page->initializePage();
        page->show();
    }
    /// Hides the page before destroying it, because a field accesses its page when it loses the
    /// focus.
    ~ShownPageFixture() { page->hide(); }
    Q_DISABLE_COPY_MOVE(ShownPageFixture)

    /// Returns the widget with the object name `name`. Aborts the test if no such widget exists.
    template <typename Widget>
    Widget *find(const char *name) const
    {
        auto *widget = page->template findChild<Widget *>(QLatin1StringView(name));
        if (widget == nullptr)
            qFatal("There is no widget %s.", name);
        return widget;
    }

    /// Replaces the text of the line edit `name` by typing `text`, and presses Return.
    void fill(const char *name, const QString &text) const
    {
        auto *edit = find<QLineEdit>(name);
        edit->setFocus();
        edit->selectAll();
        if (text.isEmpty())
            QTest::keyClick(edit, Qt::Key_Delete);
        else
            QTest::keyClicks(edit, text);
        QTest::keyClick(edit, Qt::Key_Return);
    }

    void click(const char *name) const
    {
        QTest::mouseClick(find<QAbstractButton>(name), Qt::LeftButton);
    }

    TemporarySettings settings;
    PlanSession session;
    FakeDialogs dialogs;
    std::unique_ptr<Page> page;
};

} // namespace das::test
