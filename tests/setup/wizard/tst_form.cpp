#include "frame/widgets/form.h"

#include "base/plan/sampleplan.h"
#include "frame/widgets/fieldissue.h"
#include "support/testmain.h"

#include <QApplication>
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

namespace das::tst_form {

namespace {

/// A visible form with two fields of the sample plan: the cluster domain and the database host.
struct TwoFieldFormFixture {
    TwoFieldFormFixture() : form(session)
    {
        session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        domainEdit = form.addRow()->addLineEdit({u"cluster/domain"_s, u"clusterDomainEdit"_s});
        hostEdit = form.addRow()->addLineEdit({u"connections/*/host"_s, u"hostEdit"_s});
        QObject::connect(&session, &PlanSession::planChanged, &form,
                         [this] { form.load(session.plan()); });
        form.resize(800, 300);
        form.load(session.plan());
        form.show();
        form.activateWindow();
        isActive = QTest::qWaitForWindowActive(&form);
        issue = form.findChild<FieldIssue *>(u"clusterDomainEditFinding"_s);
    }

    ~TwoFieldFormFixture() { form.hide(); }
    Q_DISABLE_COPY_MOVE(TwoFieldFormFixture)

    PlanSession session;
    Form form;
    QLineEdit *domainEdit = nullptr;
    QLineEdit *hostEdit = nullptr;
    FieldIssue *issue = nullptr;
    bool isActive = false;
};

} // namespace

class TestForm : public QObject {
    Q_OBJECT

private slots:
    void typing_changes_the_plan_in_one_undo_step()
    {
        TwoFieldFormFixture fixture;
        QVERIFY(fixture.isActive);
        fixture.domainEdit->setFocus();
        fixture.domainEdit->selectAll();
        QTest::keyClicks(fixture.domainEdit, u"abc"_s);
        QCOMPARE(fixture.session.plan().cluster.domain, u"abc"_s);
        QCOMPARE(fixture.session.undoStack().count(), 1);
    }

    void label_is_buddy_and_accessible_name_of_the_field()
    {
        const TwoFieldFormFixture fixture;
        QCOMPARE(fixture.domainEdit->accessibleName(), u"Cluster domain"_s);
        const QList<QLabel *> labels = fixture.form.findChildren<QLabel *>();
        QVERIFY(std::ranges::any_of(
            labels, [&](const QLabel *label) { return label->buddy() == fixture.domainEdit; }));
    }

    void loading_an_unchanged_value_keeps_the_cursor_position()
    {
        TwoFieldFormFixture fixture;
        fixture.domainEdit->setFocus();
        fixture.domainEdit->setCursorPosition(2);
        fixture.form.load(fixture.session.plan());
        QCOMPARE(fixture.domainEdit->cursorPosition(), 2);
    }

    void typing_changes_the_icon_of_the_field_and_moves_nothing()
    {
        TwoFieldFormFixture fixture;
        const QString help = fixture.domainEdit->accessibleDescription();
        fixture.domainEdit->setFocus();
        fixture.domainEdit->selectAll();
        QTest::keyClick(fixture.domainEdit, Qt::Key_Delete);
        QVERIFY(fixture.issue->isHidden());
        QCOMPARE(fixture.domainEdit->actions().size(), 1);
        QVERIFY(fixture.domainEdit->accessibleDescription() != help);
        QTest::keyClick(fixture.domainEdit, Qt::Key_Return);
        QVERIFY(fixture.issue->isVisible());
        const int heightWithIssue = fixture.domainEdit->parentWidget()->sizeHint().height();
        QTest::keyClicks(fixture.domainEdit, u"a"_s);
        QCOMPARE(fixture.domainEdit->parentWidget()->sizeHint().height(), heightWithIssue);
        QVERIFY(fixture.issue->isHidden());
        QCOMPARE(fixture.domainEdit->actions().size(), 0);
        QCOMPARE(fixture.domainEdit->accessibleDescription(), help);
    }

    void issue_appears_at_once_when_the_field_is_left()
    {
        TwoFieldFormFixture fixture;
        fixture.domainEdit->setFocus();
        fixture.domainEdit->selectAll();
        QTest::keyClick(fixture.domainEdit, Qt::Key_Delete);
        QTest::keyClick(fixture.domainEdit, Qt::Key_Tab);
        QVERIFY(fixture.issue->isVisible());
        QVERIFY(fixture.issue->y() > fixture.domainEdit->y());
    }

    void fix_resolves_the_issue_and_focuses_the_changed_field()
    {
        TwoFieldFormFixture fixture;
        fixture.session.update(u"x"_s, [](ClusterPlan &plan) { plan.cluster.domain.clear(); });
        fixture.form.load(fixture.session.plan());
        QVERIFY(fixture.issue->isVisible());
        fixture.hostEdit->setFocus();
        QTest::mouseClick(fixture.issue->findChild<QPushButton *>(), Qt::LeftButton);
        QVERIFY(!fixture.session.plan().cluster.domain.isEmpty());
        QCOMPARE(fixture.domainEdit->text(), fixture.session.plan().cluster.domain);
        QVERIFY(fixture.issue->isHidden());
        QVERIFY(fixture.domainEdit->hasFocus());
    }

    void why_button_shows_the_reason_for_a_validation_rule()
    {
        TwoFieldFormFixture fixture;
        fixture.session.update(u"x"_s, [](ClusterPlan &plan) { plan.cluster.domain.clear(); });
        fixture.form.load(fixture.session.plan());
        QTest::mouseClick(fixture.issue->findChild<QToolButton *>(u"whyButton"_s), Qt::LeftButton);
        const auto *text = fixture.form.window()->findChild<QTextBrowser *>(u"helpText"_s);
        QVERIFY(text != nullptr && text->isVisible());
        QVERIFY(text->toPlainText().contains("The domain is the cluster's name."_L1));
        QVERIFY(text->toPlainText().contains("Read: "_L1));
    }

    void navigating_to_a_setting_focuses_the_closest_matching_field_data()
    {
        QTest::addColumn<QString>("where");
        QTest::addColumn<bool>("isFound");
        QTest::newRow("exact path of a field") << u"connections/*/host"_s << true;
        QTest::newRow("path below that of a field") << u"connections/*/host/x"_s << true;
        QTest::newRow("path without a matching field") << u"nodes/1/port"_s << false;
    }
    void navigating_to_a_setting_focuses_the_closest_matching_field()
    {
        QFETCH(const QString, where);
        QFETCH(const bool, isFound);
        TwoFieldFormFixture fixture;
        fixture.domainEdit->setFocus();
        QCOMPARE(fixture.form.focusField(where), isFound);
        QCOMPARE(fixture.hostEdit->hasFocus(), isFound);
    }

    void every_kind_of_field_shows_and_edits_its_plan_value()
    {
        PlanSession session;
        session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        Form form(session);
        FormRow *row = form.addRow();
        QSpinBox *portSpinBox = row->addSpinBox(u"connections/*/port"_s, u"portEdit"_s);
        row->addSetting(u"deploymentSync/appendTenantId"_s, u"appendCheck"_s);
        auto *checkBox = row->findChild<QCheckBox *>();
        QComboBox *comboBox = row->addComboBox(
            {.fieldKey = u"eventStore/kind"_s,
             .objectName = u"storeChoice"_s,
             .choices = [](const ClusterPlan &) { return QStringList{u"HBase"_s, u"MySQL"_s}; },
             .read = [](const ClusterPlan &plan) { return static_cast<int>(plan.eventStore.kind); },
             .write =
                 [](ClusterPlan &plan, int value) {
                     plan.eventStore.kind = static_cast<EventStoreKind>(value);
                 }});
        form.load(session.plan());
        QCOMPARE(portSpinBox->value(), 3306);
        QVERIFY(checkBox->isChecked());
        QCOMPARE(comboBox->currentText(), u"HBase"_s);
        QVERIFY(!session.isModified());
        portSpinBox->setValue(3307);
        checkBox->click();
        comboBox->setCurrentIndex(1);
        emit comboBox->activated(1);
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
        const QSpinBox *portSpinBox =
            form.addRow()->addSpinBox(u"connections/*/port"_s, u"portEdit"_s);
        form.load(session.plan());
        QCOMPARE(portSpinBox->value(), 70000);
        QVERIFY(!session.isModified());
    }
};

const test::Registration<TestForm, QApplication> registration;

} // namespace das::tst_form

#include "tst_form.moc"
