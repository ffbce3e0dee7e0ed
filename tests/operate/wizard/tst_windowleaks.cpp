#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/background.h"
#include "frame/widgets/passwordfield.h"
#include "setup/changes/plannedchanges.h"
#include "support/clirun.h"
#include "support/keyringsession.h"
#include "support/leakhunt.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/simulateduser.h"
#include "support/testmain.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QLabel>
#include <QLoggingCategory>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QSettings>
#include <QStandardPaths>
#include <QTabWidget>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeView>

#include <mutex>

using namespace Qt::StringLiterals;

namespace das::tst_windowleaks {

using test::kBackgroundWorkTimeoutMs;
using test::SimulatedUser;

namespace {

// These passwords contain the characters that need escaping in XML, URLs, properties files and
// shell scripts. All of the characters can be typed on a keyboard.
const QString kMySqlPassword = u"m&<\"'>\\%25=:#! Kq7vXz93Tm4 ]]>;$x"_s;
const QString kSvnPassword = u"s&<\"'>\\%41/=: Wp5nRb82Yd6 ;$x"_s;

const QList<QByteArray> kTestPasswordEncodings =
    test::encodingsOfPasswords({"Kq7vXz93Tm4", "Wp5nRb82Yd6"});

bool containsTestPassword(const QByteArray &bytes)
{
    return test::containsPassword(bytes, kTestPasswordEncodings);
}

QByteArray logOutput; ///< All log messages of Qt and of the program.
std::mutex logMutex;  ///< The background threads log too.

QByteArray recordedLog()
{
    const std::lock_guard lock(logMutex);
    return logOutput;
}

void recordLogMessage(QtMsgType /*type*/, const QMessageLogContext &context, const QString &text)
{
    const std::lock_guard lock(logMutex);
    logOutput += QByteArray(context.category) + ": " + text.toUtf8() + '\n';
}

QByteArray mimeDataBytes(const QMimeData *data)
{
    QByteArray bytes;
    const QStringList formats = data == nullptr ? QStringList() : data->formats();
    for (const QString &format : formats)
        bytes += data->data(format) + '\n';
    return bytes;
}

/// Returns all texts of an item model, including tool tips and the data that dragging a row
/// exports.
QByteArray collectTexts(const QAbstractItemModel &model, const QModelIndex &parent = {})
{
    QByteArray texts;
    for (int row = 0; row < model.rowCount(parent); ++row) {
        for (int column = 0; column < model.columnCount(parent); ++column) {
            const QModelIndex index = model.index(row, column, parent);
            for (const QVariant &value : model.itemData(index))
                texts += value.toString().toUtf8() + '\n';
            for (const int role : {int(Qt::ToolTipRole), int(Qt::EditRole),
                                   int(Qt::AccessibleTextRole), int(Qt::AccessibleDescriptionRole)})
                texts += index.data(role).toString().toUtf8() + '\n';
            const std::unique_ptr<QMimeData> data(model.mimeData({index}));
            texts += mimeDataBytes(data.get());
        }
        if (const QModelIndex first = model.index(row, 0, parent); model.hasChildren(first))
            texts += collectTexts(model, first);
    }
    return texts;
}

/// Returns all texts of a widget: visible text, tool tips and the texts for screen readers.
QByteArray collectTexts(QWidget &widget)
{
    QStringList texts{widget.windowTitle(),
                      widget.windowIconText(),
                      widget.toolTip(),
                      widget.statusTip(),
                      widget.whatsThis(),
                      widget.accessibleName(),
                      widget.accessibleDescription()};
    for (const QByteArray &name : widget.dynamicPropertyNames())
        texts += widget.property(name.constData()).toString();
    if (const auto *label = qobject_cast<const QLabel *>(&widget))
        texts += label->text();
    if (const auto *button = qobject_cast<const QAbstractButton *>(&widget))
        texts += button->text();
    if (const auto *text = qobject_cast<const QPlainTextEdit *>(&widget))
        texts += text->toPlainText();
    if (const auto *edit = qobject_cast<const QLineEdit *>(&widget))
        texts += {edit->displayText(), edit->placeholderText()};
    for (const QAction *action : widget.actions())
        texts +=
            {action->text(), action->toolTip(), action->statusTip(), action->data().toString()};
    if (const QAccessibleInterface *accessible = QAccessible::queryAccessibleInterface(&widget)) {
        for (const auto textKind : {QAccessible::Name, QAccessible::Description, QAccessible::Value,
                                    QAccessible::Help, QAccessible::Accelerator})
            texts += accessible->text(textKind);
    }
    QByteArray bytes = texts.join(u'\n').toUtf8();
    if (const auto *view = qobject_cast<const QAbstractItemView *>(&widget);
        view != nullptr && view->model() != nullptr)
        bytes += collectTexts(*view->model());
    return bytes;
}

} // namespace

/// Types passwords into the window, uses its features, and verifies that the passwords appear only
/// in the files that need them.
class TestWindowLeaks : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void reviewing_deploying_and_saving_leak_no_password();
    void revealed_password_stays_visible_while_typing();
    void hidden_password_cannot_be_copied();
    void cleanup();
    void cleanupTestCase();

private:
    void page_leaks_no_password(const QString &step);
    void revealed_password_is_hidden_when_its_page_is_left();
    void deployment_leaks_no_password(const QString &target);
    void saving_and_recovery_leak_no_password();
    void passwords_are_in_the_files_that_need_them();

    void goTo(const QString &step);
    void waitUntilPageIsIdle();
    void copyFromAllWidgets();
    void verifyClipboardHasNoPassword(const QString &copySource) const;
    void verifyWindowsShowNoPassword() const;
    QStringList verifyNoFileLeaks() const;

    QTemporaryDir m_root;
    std::unique_ptr<SimulatedUser> m_user;
};

void TestWindowLeaks::initTestCase()
{
    for (const char *name : {"HOME", "TMPDIR", "XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME",
                             "XDG_STATE_HOME", "XDG_RUNTIME_DIR"}) {
        const QString folder = m_root.filePath(QString::fromLatin1(name));
        QVERIFY(QDir().mkpath(folder));
        qputenv(name, QFile::encodeName(folder));
    }
    qInstallMessageHandler(recordLogMessage);
    QLoggingCategory::setFilterRules(u"*=true"_s);
    QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, m_root.filePath(u"sample"_s)}).exitCode,
             0);
    ClusterPlan plan = test::samplePlanWithHomes(m_root.filePath(u"cluster"_s));
    plan.source = m_root.filePath(u"sample/"_s) +
                  QDir(m_root.filePath(u"sample"_s)).entryList({u"*.zip"_s}).value(0);
    m_user = std::make_unique<SimulatedUser>(plan);
    for (const QString &step : m_user->driver().wizard().stepIds())
        m_user->driver().session().visitedSteps().add(step);
    goTo(u"databases"_s);
    m_user->fill(u"mysqlPasswordEdit"_s, kMySqlPassword);
    goTo(u"deployment-synchronizer"_s);
    m_user->fill(u"svnPasswordEdit"_s, kSvnPassword);
    QVERIFY((m_user->driver().session().passwords().all() ==
             Secrets{{kDatabasePasswordName, kMySqlPassword}, {kSvnPasswordName, kSvnPassword}}));
    const PlannedChanges &changes = m_user->driver().plannedChanges();
    goTo(u"review"_s);
    QTRY_COMPARE_WITH_TIMEOUT(changes.state(), PlannedChanges::State::Ready,
                              kBackgroundWorkTimeoutMs);
    QVERIFY(recordedLog().contains("das.change: "));
}

void TestWindowLeaks::goTo(const QString &step)
{
    QVERIFY(m_user->driver().wizard().goToStep(step));
    waitUntilPageIsIdle();
}

void TestWindowLeaks::waitUntilPageIsIdle()
{
    QCoreApplication::processEvents();
    const auto *page = m_user->driver().wizard().page(m_user->driver().step());
    QTRY_VERIFY_WITH_TIMEOUT(page->status().state != State::Running, kBackgroundWorkTimeoutMs);
    QTRY_COMPARE_WITH_TIMEOUT(backgroundThreadPool().activeThreadCount(), 0,
                              kBackgroundWorkTimeoutMs);
    QCoreApplication::processEvents();
}

void TestWindowLeaks::reviewing_deploying_and_saving_leak_no_password()
{
    for (const QString &step : m_user->driver().wizard().stepIds())
        DAS_RUN_STEP(page_leaks_no_password(step));
    DAS_RUN_STEP(revealed_password_is_hidden_when_its_page_is_left());
    DAS_RUN_STEP(deployment_leaks_no_password(u"bundles"_s));
    DAS_RUN_STEP(deployment_leaks_no_password(u"homes"_s));
    DAS_RUN_STEP(saving_and_recovery_leak_no_password());
    DAS_RUN_STEP(passwords_are_in_the_files_that_need_them());
}

void TestWindowLeaks::page_leaks_no_password(const QString &step)
{
    goTo(step);
    const auto tabWidgets = m_user->driver().wizard().page(step)->findChildren<QTabWidget *>();
    verifyWindowsShowNoPassword();
    copyFromAllWidgets();
    for (QTabWidget *tab : tabWidgets) {
        for (int i = 0; i < tab->count(); ++i) {
            tab->setCurrentIndex(i);
            waitUntilPageIsIdle();
            copyFromAllWidgets();
        }
        tab->setCurrentIndex(0);
    }
    m_user->press(Qt::Key_F1);
    QVERIFY(
        !containsTestPassword(m_user->driver().dialogs().shownDialogTexts.join(u'\n').toUtf8()));
}

/// Presses Ctrl+C in every view, triggers every Copy button and action, and checks the clipboard.
void TestWindowLeaks::copyFromAllWidgets()
{
    QWidget *page = m_user->driver().wizard().currentPage();
    for (QWidget *widget : page->findChildren<QWidget *>()) {
        if (!widget->isVisible() || !widget->isEnabled())
            continue;
        const auto *button = qobject_cast<QAbstractButton *>(widget);
        const bool isCopyButton =
            button != nullptr && QString(button->text() + button->toolTip())
                                     .remove(u'&')
                                     .contains(u"copy"_s, Qt::CaseInsensitive);
        const bool isTextView = qobject_cast<QPlainTextEdit *>(widget) != nullptr ||
                                qobject_cast<QLineEdit *>(widget) != nullptr ||
                                qobject_cast<QAbstractItemView *>(widget) != nullptr;
        if (isCopyButton)
            QTest::mouseClick(widget, Qt::LeftButton);
        if (isTextView) {
            widget->setFocus();
            QTest::keyClick(widget, Qt::Key_A, Qt::ControlModifier);
            QTest::keyClick(widget, Qt::Key_C, Qt::ControlModifier);
        }
        for (QAction *action : widget->actions()) {
            if (QString(action->text()).remove(u'&').contains(u"copy"_s, Qt::CaseInsensitive))
                action->trigger();
        }
        verifyClipboardHasNoPassword(widget->objectName());
    }
}

void TestWindowLeaks::verifyClipboardHasNoPassword(const QString &copySource) const
{
    for (const auto mode : {QClipboard::Clipboard, QClipboard::Selection})
        QVERIFY2(!containsTestPassword(mimeDataBytes(QApplication::clipboard()->mimeData(mode))),
                 qPrintable(copySource));
}

void TestWindowLeaks::verifyWindowsShowNoPassword() const
{
    for (QWidget *window : QApplication::topLevelWidgets()) {
        QList<QWidget *> widgets = window->findChildren<QWidget *>();
        widgets.append(window);
        for (QWidget *widget : std::as_const(widgets))
            QVERIFY2(!containsTestPassword(collectTexts(*widget)),
                     qPrintable(widget->objectName() + u": "_s +
                                QString::fromLatin1(widget->metaObject()->className())));
        for (const auto *field : window->findChildren<PasswordField *>())
            QVERIFY2(!field->isRevealed(), qPrintable(field->objectName()));
    }
    const QUndoStack &undoStack = m_user->driver().session().undoStack();
    for (int i = 0; i < undoStack.count(); ++i)
        QVERIFY(!containsTestPassword(undoStack.text(i).toUtf8()));
}

void TestWindowLeaks::revealed_password_is_hidden_when_its_page_is_left()
{
    goTo(u"databases"_s);
    auto *field = m_user->driver().find<PasswordField>(u"mysqlPasswordEdit"_s);
    field->setRevealed(true);
    goTo(u"review"_s);
    QTRY_COMPARE_WITH_TIMEOUT(m_user->driver().plannedChanges().state(),
                              PlannedChanges::State::Ready, kBackgroundWorkTimeoutMs);
    m_user->driver().showTab(ReviewTab::Files);
    auto *showPasswordsBox = m_user->driver().find<QAbstractButton>(u"showPasswordsCheck"_s);
    showPasswordsBox->click();
    auto *tree = m_user->driver().find<QTreeView>(u"changesTree"_s);
    const auto *diff = m_user->driver().find<QPlainTextEdit>(u"changesDiff"_s);
    bool wasPasswordShown = false;
    tree->expandAll();
    for (QModelIndex row = tree->model()->index(0, 0); row.isValid(); row = tree->indexBelow(row)) {
        tree->setCurrentIndex(row);
        wasPasswordShown = wasPasswordShown || containsTestPassword(diff->toPlainText().toUtf8());
        QTest::mouseClick(m_user->driver().find(u"copyDiffButton"_s), Qt::LeftButton);
        verifyClipboardHasNoPassword(u"copyDiffButton"_s); // Copying always masks passwords.
    }
    QVERIFY(wasPasswordShown);
    goTo(u"databases"_s);
    QVERIFY(!field->isRevealed());
    goTo(u"review"_s);
    QVERIFY(!showPasswordsBox->isChecked());
    verifyWindowsShowNoPassword();
}

void TestWindowLeaks::revealed_password_stays_visible_while_typing()
{
    goTo(u"databases"_s);
    auto *field = m_user->driver().find<PasswordField>(u"mysqlPasswordEdit"_s);
    field->setRevealed(true);
    QTest::keyClick(field, Qt::Key_1);
    QVERIFY(field->isRevealed());
    QTest::keyClick(field, Qt::Key_Backspace);
    field->setRevealed(false);
}

void TestWindowLeaks::hidden_password_cannot_be_copied()
{
    goTo(u"databases"_s);
    auto *field = m_user->driver().find<PasswordField>(u"mysqlPasswordEdit"_s);
    field->setFocus();
    field->selectAll();
    for (const Qt::Key key : {Qt::Key_C, Qt::Key_X, Qt::Key_Insert}) {
        QTest::keyClick(field, key, Qt::ControlModifier);
        verifyClipboardHasNoPassword(QKeySequence(key).toString());
    }
    QTest::mouseDClick(field, Qt::LeftButton);
    verifyClipboardHasNoPassword(u"double click"_s);
    // Enter the password again, because Ctrl+X has removed it.
    m_user->fill(u"mysqlPasswordEdit"_s, kMySqlPassword);
    QCOMPARE(m_user->driver().session().passwords().all().value(kDatabasePasswordName),
             kMySqlPassword);
}

void TestWindowLeaks::deployment_leaks_no_password(const QString &target)
{
    goTo(u"security"_s); // This leaves the result of an earlier deployment.
    goTo(u"review"_s);
    m_user->click(target + u"TargetRadio"_s);
    if (target == "bundles"_L1)
        m_user->fill(u"writeFolderEdit"_s, m_root.filePath(u"out/"_s + target));
    QTRY_VERIFY2_WITH_TIMEOUT(m_user->driver().isNextEnabled(),
                              qPrintable(m_user->driver().reason()), kBackgroundWorkTimeoutMs);
    m_user->click(u"nextButton"_s);
    waitUntilPageIsIdle();
    verifyWindowsShowNoPassword();
    copyFromAllWidgets();
}

void TestWindowLeaks::saving_and_recovery_leak_no_password()
{
    PlanSession &session = m_user->driver().session();
    session.update(u"change"_s,
                   [](ClusterPlan &plan) { plan.cluster.domain = u"unsaved.domain"_s; });
    const QString dataFolder = QStandardPaths::writableLocation(QStandardPaths::AppDataLocation);
    QTRY_VERIFY(!test::filesContaining("unsaved.domain", dataFolder).isEmpty());
    verifyNoFileLeaks();
    m_user->driver().dialogs().path = m_root.filePath(u"saved.dasplan"_s);
    m_user->press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(QFile::exists(m_root.filePath(u"saved.dasplan"_s)));
    // Try to save the plan to an invalid path.
    m_user->driver().dialogs().path = m_root.filePath(u"saved.dasplan/x"_s);
    m_user->press(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
    verifyWindowsShowNoPassword();
    QVERIFY(
        !containsTestPassword(m_user->driver().dialogs().shownDialogTexts.join(u'\n').toUtf8()));
}

/// Returns the files that contain a password. Fails the test if one of them is in an unexpected
/// place or is readable by other users.
QStringList TestWindowLeaks::verifyNoFileLeaks() const
{
    QSettings().sync();
    QStringList filesWithPassword;
    static const QRegularExpression filesAllowedToHoldPasswords(QRegularExpression::anchoredPattern(
        u"(cluster/homes/[^/]+/(das-setup-backup/[^/]+/)?|out/bundles/[^/]+\\.zip!)"
        "repository/conf/(carbon|datasources/(master|analytics|metrics)-datasources)\\.xml"_s));
    for (const QString &folder :
         {m_root.path(), m_user->path(u"."_s), m_user->driver().files().path(u"."_s)}) {
        for (const test::FileWithPassword &file :
             test::findFilesWithPassword(folder, kTestPasswordEncodings)) {
            const bool isPrivate = (file.mode & 0077) == 0 || file.isInOwnerOnlyFolder;
            if (!isPrivate || !filesAllowedToHoldPasswords.match(file.path).hasMatch())
                QTest::qFail(qPrintable(file.path), __FILE__, __LINE__);
            filesWithPassword.append(file.path);
        }
    }
    return filesWithPassword;
}

void TestWindowLeaks::cleanup()
{
    verifyNoFileLeaks();
    for (const QByteArray &line : recordedLog().split('\n'))
        QVERIFY2(!containsTestPassword(line), line.constData());
}

/// Finding the passwords in the expected files proves that the search works.
void TestWindowLeaks::passwords_are_in_the_files_that_need_them()
{
    const QStringList filesWithPassword = verifyNoFileLeaks();
    for (const QString &expectedPath : {u"receiver1.zip!"_s, u"homes/receiver1/repository"_s})
        QVERIFY2(!filesWithPassword.filter(expectedPath).isEmpty(), qPrintable(expectedPath));
}

void TestWindowLeaks::cleanupTestCase()
{
    m_user.reset();
    qInstallMessageHandler(nullptr);
}

const test::Registration<TestWindowLeaks, QApplication> registration;

} // namespace das::tst_windowleaks

#include "tst_windowleaks.moc"
