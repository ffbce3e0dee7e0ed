#include "widgets/form.h"

#include "plan/sampleplan.h"
#include "widgets/fieldissue.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTest>
#include <QTextBrowser>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace das {

namespace {

/// A form with the domain of the sample plan, on the screen.
struct DomainForm {
    DomainForm() : form(session)
    {
        session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        edit = form.addRow()->addLineEdit({u"cluster/domain"_s, u"clusterDomainEdit"_s});
        other = form.addRow()->addLineEdit({u"connections/*/host"_s, u"hostEdit"_s});
        form.resize(800, 300);
        form.load(session.plan());
        form.show();
        form.activateWindow();
        isActive = QTest::qWaitForWindowActive(&form);
        issue = form.findChild<FieldIssue *>(u"clusterDomainEditFinding"_s);
    }

    ~DomainForm() { form.hide(); }
    Q_DISABLE_COPY_MOVE(DomainForm)

    PlanSession session;
    Form form;
    QLineEdit *edit = nullptr;
    QLineEdit *other = nullptr;
    FieldIssue *issue = nullptr;
    bool isActive = false;
};

} // namespace

class TestForm : public QObject {
    Q_OBJECT

private slots:
    void typing_changes_the_plan_in_one_undo_step()
    {
        DomainForm under;
        QVERIFY(under.isActive);
        under.edit->setFocus();
        under.edit->selectAll();
        QTest::keyClicks(under.edit, u"abc"_s);
        QCOMPARE(under.session.plan().cluster.domain, u"abc"_s);
        QCOMPARE(under.session.undoStack().count(), 1);
    }

    void label_is_buddy_and_accessible_name_of_the_field()
    {
        const DomainForm under;
        QCOMPARE(under.edit->accessibleName(), u"Cluster domain"_s);
        const QList<QLabel *> labels = under.form.findChildren<QLabel *>();
        QVERIFY(std::ranges::any_of(
            labels, [&](const QLabel *label) { return label->buddy() == under.edit; }));
    }

    void loading_an_unchanged_value_keeps_the_cursor_position()
    {
        DomainForm under;
        under.edit->setFocus();
        under.edit->setCursorPosition(2);
        under.form.load(under.session.plan());
        QCOMPARE(under.edit->cursorPosition(), 2);
    }

    void issue_appears_after_a_typing_pause_and_disappears_immediately()
    {
        DomainForm under;
        const QString help = under.edit->accessibleDescription();
        under.edit->setFocus();
        under.edit->selectAll();
        QTest::keyClick(under.edit, Qt::Key_Delete);
        QVERIFY(under.issue->isHidden());
        QTRY_VERIFY(under.issue->isVisible());
        QCOMPARE(under.edit->actions().size(), 1);
        QVERIFY(under.edit->accessibleDescription() != help);
        QTest::keyClicks(under.edit, u"a"_s);
        QVERIFY(under.issue->isHidden());
        QCOMPARE(under.edit->actions().size(), 0);
        QCOMPARE(under.edit->accessibleDescription(), help);
    }

    void issue_appears_at_once_when_the_field_is_left()
    {
        DomainForm under;
        under.edit->setFocus();
        under.edit->selectAll();
        QTest::keyClick(under.edit, Qt::Key_Delete);
        QTest::keyClick(under.edit, Qt::Key_Tab);
        QVERIFY(under.issue->isVisible());
        QVERIFY(under.issue->y() > under.edit->y());
    }

    void fix_resolves_the_issue_and_focuses_the_changed_field()
    {
        DomainForm under;
        under.session.update(u"x"_s, [](ClusterPlan &plan) { plan.cluster.domain.clear(); });
        under.form.load(under.session.plan());
        QVERIFY(under.issue->isVisible());
        under.other->setFocus();
        QTest::mouseClick(under.issue->findChild<QPushButton *>(), Qt::LeftButton);
        QVERIFY(!under.session.plan().cluster.domain.isEmpty());
        QCOMPARE(under.edit->text(), under.session.plan().cluster.domain);
        QVERIFY(under.issue->isHidden());
        QVERIFY(under.edit->hasFocus());
    }

    void why_button_shows_the_fact_behind_the_rule()
    {
        DomainForm under;
        under.session.update(u"x"_s, [](ClusterPlan &plan) { plan.cluster.domain.clear(); });
        under.form.load(under.session.plan());
        QTest::mouseClick(under.issue->findChild<QToolButton *>(u"whyButton"_s), Qt::LeftButton);
        const auto *text = under.form.window()->findChild<QTextBrowser *>(u"helpText"_s);
        QVERIFY(text != nullptr && text->isVisible());
        QVERIFY(text->toPlainText().contains("The domain is the cluster's name."_L1));
        QVERIFY(text->toPlainText().contains("Read: "_L1));
    }

    void closest_matching_field_takes_the_focus_data()
    {
        QTest::addColumn<QString>("where");
        QTest::addColumn<bool>("isFound");
        QTest::newRow("the field's key") << u"connections/*/host"_s << true;
        QTest::newRow("a key below it") << u"connections/*/host/x"_s << true;
        QTest::newRow("no field at all") << u"nodes/1/port"_s << false;
    }
    void closest_matching_field_takes_the_focus()
    {
        QFETCH(const QString, where);
        QFETCH(const bool, isFound);
        DomainForm under;
        under.edit->setFocus();
        QCOMPARE(under.form.focusField(where), isFound);
        QCOMPARE(under.other->hasFocus(), isFound);
    }

    void every_kind_of_field_reads_and_writes()
    {
        PlanSession session;
        session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        Form form(session);
        FormRow *row = form.addRow();
        QSpinBox *number = row->addSpinBox(u"connections/*/port"_s, u"portEdit"_s);
        QCheckBox *check = row->addCheckBox(u"deploymentSync/appendTenantId"_s, u"appendCheck"_s);
        QComboBox *choice = row->addComboBox(
            {.fieldKey = u"eventStore/kind"_s,
             .objectName = u"storeChoice"_s,
             .choices =
                 [](const ClusterPlan &) {
                     return QStringList{u"HBase"_s, u"MySQL"_s};
                 },
             .read = [](const ClusterPlan &plan) { return static_cast<int>(plan.eventStore.kind); },
             .write =
                 [](ClusterPlan &plan, int value) {
                     plan.eventStore.kind = static_cast<EventStoreKind>(value);
                 }});
        form.load(session.plan());
        QCOMPARE(number->value(), 3306);
        QVERIFY(check->isChecked());
        QCOMPARE(choice->currentText(), u"HBase"_s);
        QVERIFY(!session.isModified());
        number->setValue(3307);
        check->click();
        choice->setCurrentIndex(1);
        emit choice->activated(1);
        QCOMPARE(session.plan().connection().port, 3307);
        QVERIFY(!session.plan().deploymentSync.appendTenantId);
        QCOMPARE(session.plan().eventStore.kind, EventStoreKind::Database);
    }

    void number_out_of_range_is_shown_unchanged()
    {
        PlanSession session;
        ClusterPlan plan;
        plan.connection().port = 70000;
        session.start(plan);
        Form form(session);
        const QSpinBox *number = form.addRow()->addSpinBox(u"connections/*/port"_s, u"portEdit"_s);
        form.load(session.plan());
        QCOMPARE(number->value(), 70000);
        QVERIFY(!session.isModified());
    }
};

} // namespace das

QTEST_MAIN(das::TestForm)
#include "tst_form.moc"
