#include "base/plan/planjson.h"
#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "frame/session/startplan.h"
#include "frame/widgets/chevronbutton.h"
#include "frame/widgets/pagebody.h"
#include "frame/widgets/popover.h"
#include "frame/window/planfiles.h"
#include "operate/import/importissues.h"
#include "setup/changes/passwordchange.h"
#include "setup/databases/databaseedits.h"
#include "setup/output/samplepackzip.h"
#include "setup/rules/initialplan.h"
#include "support/pagewalker.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"
#include "support/testmain.h"

#include <QApplication>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSpinBox>
#include <QTableView>
#include <QTest>
#include <QWheelEvent>

using namespace Qt::StringLiterals;

namespace das::tst_inputrules {

namespace {

ClusterPlan sevenNodes()
{
    return samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
}

/// Calls `inspect` for each usable widget of the type `Widget` on every page, with all advanced
/// rows open.
template <typename Widget>
void forEachOnAllPages(test::SimulatedUser &user, const auto &inspect)
{
    SetupWizard &wizard = user.driver().wizard();
    int count = 0;
    for (const QString &step : wizard.stepIds()) {
        QVERIFY(wizard.goToStep(step));
        for (auto *button : wizard.currentPage()->findChildren<ChevronButton *>())
            button->setChecked(true);
        test::settleLayouts();
        const QList<Widget *> found = wizard.currentPage()->findChildren<Widget *>();
        for (const auto &widget : QList<QPointer<Widget>>(found.begin(), found.end())) {
            if (widget == nullptr || !widget->isVisible() || !widget->isEnabled())
                continue;
            inspect(*widget);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(step + u' ' + widget->objectName()));
            ++count;
        }
    }
    QVERIFY(count > 0);
}

void turnWheel(QWidget &widget, int notches)
{
    const QPoint centre = widget.rect().center();
    QWheelEvent event(centre, widget.mapToGlobal(centre), {},
                      {0, notches * QWheelEvent::DefaultDeltasPerStep}, {}, {}, Qt::NoScrollPhase,
                      false);
    // Only an event from the window system moves the focus and reaches the parent widgets.
    QSpontaneKeyEvent::setSpontaneous(&event);
    qApp->notify(&widget, &event);
}

void typeInCellAndCancel(test::SimulatedUser &user, QTableView &table, int column)
{
    const PlanSession &session = user.driver().session();
    const auto input = [&session] { return std::pair(session.plan(), session.passwords().all()); };
    const auto before = input();
    user.clickCell(&table, 0, column);
    user.type(u"71"_s);
    const auto typed = input();
    QVERIFY(typed != before);
    user.press(Qt::Key_Escape);
    QVERIFY(input() == before);
    user.type(u"71"_s);
    user.press(Qt::Key_Return);
    QVERIFY(input() == typed);
    user.press(Qt::Key_Z, Qt::ControlModifier);
    QCOMPARE(session.plan(), before.first);
}

/// Presses the keys with which a user would replace, erase or generate the value that has the
/// focus.
void pressEditingKeys(test::SimulatedUser &user)
{
    user.type(u"Secret-1"_s);
    for (const Qt::Key key : {Qt::Key_Backspace, Qt::Key_Delete, Qt::Key_Down})
        user.press(key);
    for (const Qt::Key key : {Qt::Key_A, Qt::Key_X, Qt::Key_V, Qt::Key_G})
        user.press(key, Qt::ControlModifier);
}

/// Opens each popover of the window, and calls `inspect` while it is open.
void forEachPopover(test::SimulatedUser &user, const std::function<void(Popover &)> &inspect)
{
    SetupWizard &wizard = user.driver().wizard();
    user.driver().dialogs().shouldAcceptQuestions = false; // Some buttons open a question instead.
    QSet<QString> names;
    const auto inspectOpenPopover = [&] {
        for (Popover *popover : wizard.findChildren<Popover *>()) {
            if (!popover->isVisible())
                continue;
            inspect(*popover);
            user.press(Qt::Key_Escape);
            QVERIFY(popover->isHidden());
            names.insert(popover->objectName());
        }
    };
    forEachOnAllPages<QPushButton>(user, [&](QPushButton &button) {
        // The other buttons act at once.
        if (!button.text().endsWith("..."_L1) && !button.text().startsWith("Show "_L1))
            return;
        button.setFocus();
        user.press(Qt::Key_Space);
        inspectOpenPopover();
    });
    // The buttons of these two popovers appear only after a deployment or an import.
    QVERIFY(wizard.goToStep(u"review"_s));
    PlanSession &session = user.driver().session();
    session.passwords().set(kDatabasePasswordName, u"Saved-Database"_s);
    QWidget *anchor = user.driver().find(u"testAllButton"_s);
    (new PasswordChange(session, wizard.currentPage()))->open(anchor);
    inspectOpenPopover();
    QCOMPARE(session.passwords().all().value(kDatabasePasswordName), u"Saved-Database"_s);
    (new ImportIssues(&wizard))->openFor({}, anchor);
    inspectOpenPopover();
    user.click(u"allClustersButton"_s);
    user.click(u"readClusterButton"_s);
    inspectOpenPopover();
    QCOMPARE(names.size(), 6);
}

/// Opens a plan whose administrator's and keystore's passwords are saved beside it.
void openPlanWithSavedPasswords(test::SimulatedUser &user, const Secrets &passwords)
{
    ClusterPlan plan = sevenNodes();
    plan.security.keystore = user.path(u"orders.jks"_s);
    plan.security.hasCustomAdminPassword = true;
    plan.security.adminPasswordExists = true;
    const QString file = user.path(u"orders.dasplan"_s);
    QVERIFY_OK(writeFile(file, planToJson(plan), kPublicFileMode));
    for (const auto &[name, password] : passwords.asKeyValueRange())
        QVERIFY_OK(saveSecretForPlan(file, name, password));
    user.driver().wizard().files().open(file);
}

/// Verifies that keys do not change the plan, wherever the window has put the focus.
void verifyThatKeysAreHarmless(test::SimulatedUser &user, const QString &way)
{
    PlanSession &session = user.driver().session();
    const ClusterPlan plan = session.plan();
    const Secrets secrets = session.passwords().all();
    const QWidget *focused = QApplication::focusWidget();
    const auto *field = qobject_cast<const QLineEdit *>(focused);
    const QString place = way + u' ' + user.driver().step() + u' ' + focused->objectName();
    QVERIFY2(field == nullptr || field->text().isEmpty(), qPrintable(place));
    QVERIFY2(!focused->inherits("QAbstractButton"), qPrintable(place));
    pressEditingKeys(user);
    user.press(Qt::Key_Space);
    QVERIFY2(session.plan() == plan, qPrintable(place));
    session.passwords().setAll(secrets);
}

const Secrets kSavedPasswords{{kAdminPasswordName, u"Saved-Admin"_s},
                              {kKeystorePasswordName, u"Saved-Keystore"_s}};

} // namespace

/// Walks over all pages to verify that the plan changes only on purpose, and at once.
class TestInputRules : public QObject {
    Q_OBJECT

private slots:
    void wheel_scrolls_the_page_and_changes_no_field()
    {
        ClusterPlan plan = sevenNodes();
        plan.connections.append(plan.connection());
        plan.connections.last().name = u"second"_s;
        test::SimulatedUser user(plan);
        SetupWizard &wizard = user.driver().wizard();
        wizard.resize(1024, 700);
        int scrollCount = 0;
        forEachOnAllPages<QWidget>(user, [&](QWidget &widget) {
            QScrollBar *bar = wizard.currentPage()->findChild<PageBody *>()->verticalScrollBar();
            const QWidget *focus = QApplication::focusWidget();
            const QVariant choice = widget.property("currentIndex");
            bar->setValue(0);
            for (const int notches : {1, -1}) {
                turnWheel(widget, notches);
                QCOMPARE(user.plan(), plan);
                QCOMPARE(widget.property("currentIndex"), choice);
                QCOMPARE(QApplication::focusWidget(), focus);
            }
            if (bar->maximum() > 0 && (choice.isValid() || widget.inherits("QSpinBox"))) {
                QVERIFY(bar->value() > 0);
                ++scrollCount;
            }
        });
        QVERIFY(scrollCount > 0);
    }

    void no_key_in_any_field_changes_a_saved_password()
    {
        test::SimulatedUser user(sevenNodes());
        openPlanWithSavedPasswords(user, kSavedPasswords);
        PlanSession &session = user.driver().session();
        const QString file = secretsFilePathForPlan(session.filePath());
        const QByteArray saved = readFile(file).value();
        QSet<QString> shownPasswords;
        const auto typeInto = [&](QLineEdit &edit) {
            shownPasswords.insert(edit.text());
            edit.setFocus();
            pressEditingKeys(user);
            user.type(u"Another-1"_s);
            user.press(Qt::Key_Tab);
            session.undoStack().setIndex(0);
            for (const auto &[name, password] : kSavedPasswords.asKeyValueRange())
                QCOMPARE(session.passwords().all().value(name), password);
            QCOMPARE(readFile(file).value(), saved);
        };
        forEachOnAllPages<QLineEdit>(user, typeInto);
        forEachPopover(user, [&typeInto](Popover &popover) {
            for (QLineEdit *edit : popover.findChildren<QLineEdit *>())
                typeInto(*edit);
        });
        for (const QString &password : kSavedPasswords)
            QVERIFY(shownPasswords.contains(password));
    }

    void no_key_changes_the_plan_after_a_page_or_a_popover_has_opened()
    {
        test::SimulatedUser user(sevenNodes());
        SetupWizard &wizard = user.driver().wizard();
        openPlanWithSavedPasswords(user, kSavedPasswords);
        const QStringList steps = wizard.stepIds();
        for (int i = 0; i < steps.size(); ++i) {
            user.driver().find(u"stepList"_s)->setFocus();
            QVERIFY(wizard.goToStep(steps[(i + 1) % steps.size()]));
            verifyThatKeysAreHarmless(user, u"side list"_s);
            user.driver().find(u"stepList"_s)->setFocus();
            user.press(Qt::Key_F6);
            verifyThatKeysAreHarmless(user, u"F6"_s);
        }
        QVERIFY(wizard.goToStep(u"review"_s));
        while (user.driver().step() != steps.first() && !QTest::currentTestFailed()) {
            const QString step = user.driver().step();
            user.click(u"backButton"_s);
            QVERIFY(user.driver().step() != step);
            verifyThatKeysAreHarmless(user, u"Back"_s);
        }
        for (const QString &step : steps.mid(1, steps.indexOf(u"security"_s))) {
            user.advanceToPage(step);
            verifyThatKeysAreHarmless(user, u"Next"_s);
        }
        // The second time, the window is on the page with which the plan opens.
        for (int i = 0; i < 2; ++i) {
            wizard.files().open(user.driver().session().filePath());
            verifyThatKeysAreHarmless(user, u"reopening"_s);
            user.press(Qt::Key_Tab);
        }
        forEachPopover(user, [&user](Popover &popover) {
            user.driver().saveScreenshot(u"popover-"_s + popover.objectName());
            verifyThatKeysAreHarmless(user, popover.objectName());
        });
    }

    void page_of_a_reopened_plan_focuses_what_is_missing()
    {
        ClusterPlan plan = sevenNodes();
        plan.deploymentSync.url.clear();
        test::SimulatedUser user({});
        PlanSession &session = user.driver().session();
        session.start(plan, true);
        QVERIFY(user.driver().wizard().goToStep(u"deployment-synchronizer"_s));
        QVERIFY(user.driver().find(u"svnUrlEdit"_s)->hasFocus());
        QVERIFY(user.driver().wizard().goToStep(u"databases"_s));
        QVERIFY(user.driver().find(u"mysqlPasswordEdit"_s)->hasFocus());
        session.passwords().set(kDatabasePasswordName, u"from a slow keyring"_s);
        QTRY_VERIFY(user.driver().wizard().currentPage()->hasFocus());
    }

    void enter_on_a_fold_unfolds_it_and_stays_on_the_page()
    {
        test::SimulatedUser user(sevenNodes());
        forEachOnAllPages<ChevronButton>(user, [&user](ChevronButton &button) {
            const QString step = user.driver().step();
            button.setChecked(false);
            button.setFocus();
            user.press(Qt::Key_Return);
            QCOMPARE(user.driver().step(), step);
            QCOMPARE(button.isChecked(), button.isCheckable());
        });
    }

    void shortcut_without_an_effect_types_nothing()
    {
        test::SimulatedUser user(sevenNodes());
        const PlanSession &session = user.driver().session();
        forEachOnAllPages<QWidget>(user, [&](QWidget &widget) {
            if (widget.focusPolicy() == Qt::NoFocus || widget.inherits("QAbstractButton"))
                return;
            widget.setFocus();
            // The digit suits a number, and "P" would choose PostgreSQL.
            user.press(Qt::Key_7, Qt::AltModifier);
            user.press(Qt::Key_P, Qt::MetaModifier);
            user.press(Qt::Key_P, Qt::ControlModifier);
            QCOMPARE(session.plan(), sevenNodes());
            QCOMPARE(session.passwords().all(), Secrets());
        });
    }

    void every_cell_counts_without_enter_and_escape_takes_it_back()
    {
        ClusterPlan plan = sevenNodes();
        setPerDatabaseUsers(plan, true);
        test::SimulatedUser user(plan);
        const auto typeInEachColumn = [&user](QTableView &table) {
            for (int column = 0; column < table.model()->columnCount(); ++column) {
                if (!table.isColumnHidden(column) &&
                    table.model()->index(0, column).flags().testFlag(Qt::ItemIsEditable))
                    typeInCellAndCancel(user, table, column);
            }
        };
        forEachOnAllPages<QTableView>(user, typeInEachColumn);
        user.driver().wizard().goToStep(u"nodes"_s);
        user.click(u"nodeColumnsButton"_s);
        typeInEachColumn(*user.driver().find<QTableView>(u"nodesTable"_s));
    }

    void half_typed_range_leaves_no_trace_and_the_first_click_continues()
    {
        const ClusterPlan plan = createInitialPlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        test::SimulatedUser user(plan);
        user.driver().wizard().goToStep(u"nodes"_s);
        user.type(u"192."_s);
        QVERIFY(!user.driver().find(u"nodesFindings"_s)->isVisible());
        user.press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(user.plan(), plan);
        user.type(u"192.0.2.[1-5]"_s);
        QCOMPARE(user.plan().nodes.size(), 5);
        user.press(Qt::Key_Backspace);
        user.press(Qt::Key_Backspace);
        user.type(u"2]"_s);
        user.click(u"nextButton"_s);
        QCOMPARE(user.driver().step(), u"databases"_s);
        QCOMPARE(user.plan().nodes.last().ip, u"192.0.2.2"_s);
        QCOMPARE(user.plan().pattern, Pattern::MinimumHa);
    }

    void every_field_takes_typing_and_counts_without_enter()
    {
        test::SimulatedUser user(sevenNodes());
        PlanSession &session = user.driver().session();
        forEachOnAllPages<QLineEdit>(user, [&](QLineEdit &edit) {
            const auto before = std::pair(session.plan(), session.passwords().all());
            QString text = edit.parent()->inherits("QSpinBox") ? u"7"_s : u"h[1-2]"_s;
            if (edit.objectName() == "poolEdit"_L1)
                text = u"maxActive=7"_s; // A plan cannot hold any other form.
            edit.setFocus();
            edit.selectAll();
            user.type(text);
            QCOMPARE(edit.text(), text);
            const auto typed = std::pair(session.plan(), session.passwords().all());
            // The folder for the bundles is not a part of the plan.
            QVERIFY(typed != before || edit.objectName() == "writeFolderEdit"_L1);
            edit.clearFocus();
            QCOMPARE(session.plan(), typed.first);
            session.undoStack().setIndex(0);
        });
    }

    void optional_number_takes_digits_after_a_click_and_can_be_erased()
    {
        test::SimulatedUser user(sevenNodes());
        forEachOnAllPages<QSpinBox>(user, [&user](QSpinBox &box) {
            if (box.specialValueText().isEmpty())
                return;
            user.click(box.objectName());
            user.type(u"30"_s);
            QCOMPARE(box.value(), 30);
            user.press(Qt::Key_Backspace);
            user.press(Qt::Key_Backspace);
            QCOMPARE(user.plan(), sevenNodes());
        });
    }

    void next_waits_for_a_pack_that_was_just_typed()
    {
        test::SimulatedUser user(createDefaultPlan());
        user.fill(u"clusterNameEdit"_s, u"Orders"_s);
        const QString pack = writeSamplePack(user.path(u"packs"_s)).value();
        user.type(user.path({}));
        user.click(u"nextButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!user.driver().isNextEnabled(), test::kBackgroundWorkTimeoutMs);
        QCOMPARE(user.driver().step(), u"product"_s);
        user.click(u"sourceEdit"_s);
        user.press(Qt::Key_A, Qt::ControlModifier);
        user.type(pack);
        user.click(u"nextButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(user.driver().step(), u"nodes"_s, test::kBackgroundWorkTimeoutMs);
        QCOMPARE(user.plan().product, kSamplePackProductId);
    }

    void no_wrong_value_is_explained_only_with_a_plan_key_or_a_command()
    {
        const test::TemporarySettings settings;
        ClusterPlan withUnusedValues = sevenNodes();
        withUnusedValues.product = u"wso2am-analytics-2.2.0"_s;
        withUnusedValues.eventStore.kind = EventStoreKind::Database;
        withUnusedValues.deploymentSync.kind = DeploymentSyncKind::None;
        QStringList forbidden{
            u"das-setup [a-z]| --[a-z]|`|secrets file|minimum-ha|fully-distributed"_s};
        QStringList texts;
        PlanSession session;
        for (const ClusterPlan &plan : {sevenNodes(), withUnusedValues}) {
            for (const PlanValue &value : allPlanValues(plan)) {
                // A key that is one word in lower case, such as "name", is also ordinary English.
                forbidden +=
                    (value.key.split(u'/') << value.key).filter(QRegularExpression(u"[A-Z/]"_s));
                for (const QVariant &wrong : QVariantList{u""_s, u"a b"_s, -1, true}) {
                    if (wrong.typeId() != value.value.typeId())
                        continue;
                    ClusterPlan changed = plan;
                    setValueAt(changed, value.key, wrong);
                    session.start(changed, true);
                    for (const Issue &issue : session.issues().ofRules())
                        texts += {issue.message, issue.detail, issue.fix.label};
                }
            }
        }
        // The command line shows the same texts, so these additions for its users are allowed.
        texts.replaceInStrings(
            QRegularExpression(
                u", or run `[^`]+`|^Keys in the plan file: .*|(?<=a supported pattern) \\(.*\\)"_s),
            {});
        texts.removeDuplicates();
        QVERIFY(texts.size() > 100);
        test::failIfNotEmpty(texts.filter(QRegularExpression(forbidden.join(u'|'))).join(u'\n'));
    }
};

const test::Registration<TestInputRules, QApplication> registration;

} // namespace das::tst_inputrules

#include "tst_inputrules.moc"
