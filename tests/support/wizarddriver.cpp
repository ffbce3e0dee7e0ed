#include "support/wizarddriver.h"

#include "base/pack/jardownloads.h"
#include "frame/look/desktoplook.h"
#include "frame/page/planpage.h"
#include "frame/session/connectiontests.h"
#include "frame/widgets/checklist.h"
#include "setup/deploy/deploypage.h"
#include "support/simulateduser.h"

#include <QAbstractSpinBox>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>
#include <QStyle>
#include <QToolButton>

namespace das::test {

using namespace Qt::StringLiterals;

void FakeDialogs::openFile(const QString &title, const QString & /*filter*/,
                           const QString & /*fileCategory*/, const PathCallback &answer)
{
    shownDialogTexts.append(title);
    if (!path.isEmpty())
        answer(path);
}

void FakeDialogs::openFiles(const QString &title, const QString &filter,
                            const QString &fileCategory,
                            const std::function<void(const QStringList &)> &answer)
{
    openFile(title, filter, fileCategory, [&answer](const QString &file) { answer({file}); });
}

void FakeDialogs::saveFile(const QString &title, const QString & /*filter*/,
                           const QString & /*fileCategory*/, const QString & /*proposal*/,
                           const PathCallback &answer)
{
    shownDialogTexts.append(title);
    if (!path.isEmpty())
        answer(path);
}

void FakeDialogs::chooseFolder(const QString &title, const QString & /*fileCategory*/,
                               const PathCallback &answer)
{
    shownDialogTexts.append(title);
    if (!path.isEmpty())
        answer(path);
}

void FakeDialogs::askToSave(const QString &planName, const std::function<void(SaveAnswer)> &answer)
{
    shownDialogTexts.append(planName);
    answer(savePromptAnswer);
}

void FakeDialogs::askToMove(const QString &planName, const std::function<void(MoveAnswer)> &answer)
{
    shownDialogTexts.append(u"Move "_s + planName);
    answer(moveAnswer);
}

void FakeDialogs::ask(const QString &text, const QString & /*detail*/, const QString & /*yes*/,
                      const QString & /*no*/, const std::function<void(bool)> &answer)
{
    shownDialogTexts.append(text);
    answer(shouldAcceptQuestions);
}

void FakeDialogs::confirm(const QString &text, const QString &detail, const QString &acceptText,
                          const QString &rejectText, const std::function<void(bool)> &callback)
{
    confirmationQuestions.append(text);
    ask(text, detail, acceptText, rejectText, callback);
}

void FakeDialogs::showText(const QString &text, const QString &detail)
{
    shownDialogTexts.append(text + u": "_s + detail);
}

void FakeDialogs::showHelp(const QString &title, const QString &text,
                           const QList<FieldHelp> &fields)
{
    QStringList lines{title + u": "_s + text};
    for (const FieldHelp &field : fields)
        lines.append(field.label + u": "_s + field.text);
    shownDialogTexts.append(lines.join(u'\n'));
}

TemporarySettings::TemporarySettings()
{
    if (qEnvironmentVariableIsSet("DAS_SETUP_PALETTE")) // Screenshots then have the real look.
        applyStyleAndPalette();
    // Redirect HOME, so that the wizard does not find jars in the user's real Downloads folder.
    qputenv("HOME", m_folder.path().toLocal8Bit());
    qputenv("XDG_DATA_HOME", m_folder.filePath(u"data"_s).toLocal8Bit());
    qputenv("XDG_CACHE_HOME", m_folder.filePath(u"cache"_s).toLocal8Bit());
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope,
                       m_folder.filePath(u"settings"_s));
    // Preselect node bundles as the deployment method. Otherwise, the wizard would preselect SSH on
    // computers that have ssh installed.
    QSettings().setValue(u"write/target"_s, u"bundles"_s);
}

WizardDriver::WizardDriver(const ClusterPlan &plan, const QList<PageEntry> &pages)
    : m_wizard(m_session, pages.isEmpty() ? *m_contents : WindowContents{pages})
{
    m_session.connectionTests().setTaskFactory(
        [](const ProbeInput &) { return QList<ProbeTask>(); });
    m_session.start(plan);
    m_wizard.setDialogs(m_dialogs);
    m_wizard.show();
    m_wizard.activateWindow();
    if (!QTest::qWaitForWindowActive(&m_wizard))
        qWarning("the window did not become active");
}

PlannedChanges &WizardDriver::plannedChanges()
{
    return qobject_cast<DeployPage *>(m_wizard.page(u"review"_s))->plannedChanges();
}

void WizardDriver::fill(const QString &name, const QString &text)
{
    // The Review page creates a password field when its comparison has found that one is needed.
    std::ignore = QTest::qWaitFor([&] { return findWidget(name) != nullptr; },
                                  kBackgroundWorkTimeoutMs); // find() reports the failure.
    auto *field = find<QWidget>(name);
    if (field == nullptr)
        return;
    showTabOf(*field);
    field->setFocus();
    if (auto *lineEdit = qobject_cast<QLineEdit *>(field))
        lineEdit->selectAll();
    else if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(field))
        spinBox->selectAll();
    if (text.isEmpty())
        QTest::keyClick(field, Qt::Key_Delete);
    else
        QTest::keyClicks(field, text);
    QTest::keyClick(field, Qt::Key_Tab);
}

void WizardDriver::click(const QString &name)
{
    auto *widget = find<QWidget>(name);
    if (widget == nullptr)
        return;
    showTabOf(*widget);
    // A check box or radio button can be wider than the area that takes clicks.
    const bool hasIndicator = widget->inherits("QCheckBox") || widget->inherits("QRadioButton");
    const QPoint position = hasIndicator
                                ? QStyle::visualPos(widget->layoutDirection(), widget->rect(),
                                                    {8, widget->height() / 2})
                                : QPoint();
    QTest::mouseClick(widget, Qt::LeftButton, {}, position);
}

void WizardDriver::showTab(ReviewTab tab)
{
    auto *tabs = m_wizard.page(u"review"_s)->findChild<ReviewTabs *>();
    QVERIFY(QTest::qWaitFor(
        [&] {
            tabs->choose(tab);
            return tabs->current() == tab;
        },
        kBackgroundWorkTimeoutMs));
}

void WizardDriver::showTabOf(const QWidget &widget)
{
    auto *tabs = m_wizard.findChild<ReviewTabs *>();
    if (tabs == nullptr || !tabs->isVisible() || widget.isVisible())
        return;
    for (const ReviewTab tab : {ReviewTab::Change, ReviewTab::Missing, ReviewTab::Drawing,
                                ReviewTab::Folders, ReviewTab::Details, ReviewTab::Files}) {
        if (tabs->content(tab)->isAncestorOf(&widget))
            tabs->choose(tab);
    }
    // A click needs the place that the widget has in the tab. Each pass updates one nested layout.
    for (int pass = 0; pass < 8; ++pass)
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
}

void WizardDriver::usePackThatNeedsNoJars()
{
    const QFileInfo pack(m_session.resolvePath(m_session.plan().source));
    const QString copy = pack.dir().filePath(kSamplePackFileName);
    QVERIFY(QFile::copy(pack.filePath(), copy));
    m_session.update({}, [&copy](ClusterPlan &plan) { plan.source = copy; });
}

void WizardDriver::next()
{
    click(u"nextButton"_s);
}

void WizardDriver::clickBack()
{
    click(u"backButton"_s);
}

bool WizardDriver::isNextEnabled()
{
    const auto *button = find<QAbstractButton>(u"nextButton"_s);
    return button != nullptr && button->isEnabled();
}

QString WizardDriver::reason()
{
    const auto *button = find<QToolButton>(u"nextReason"_s);
    return button != nullptr ? button->text() : QString();
}

QString WizardDriver::headline()
{
    if (step() == "history"_L1)
        return find<CheckList>(u"historyNotices"_s)->rows().value(0).title;
    return find<QLabel>(u"pageTitle"_s)->text();
}

QString WizardDriver::detail()
{
    static const QStringList labelNames{u"pageSubtitle"_s, u"restartText"_s, u"lossText"_s};
    QStringList texts;
    for (const QWidget *widget : m_wizard.currentPage()->findChildren<QWidget *>()) {
        if (!widget->isVisible())
            continue;
        if (widget->inherits("das::CheckList") || widget->inherits("das::ReadinessPanel"))
            texts.append(widget->accessibleDescription());
        else if (labelNames.contains(widget->objectName()))
            texts.append(widget->property("text").toString());
    }
    return texts.join(u'\n');
}

void WizardDriver::waitForDetail(const QString &text)
{
    QTRY_VERIFY2_WITH_TIMEOUT(detail().contains(text), qPrintable(text + u" | "_s + detail()),
                              kBackgroundWorkTimeoutMs);
}

void WizardDriver::saveScreenshot(const QString &name)
{
    const QString folder = u"screenshots"_s;
    QDir().mkpath(folder);
    // Apply pending layout changes before the screenshot, so that widgets whose text has just
    // changed have their new size. Each pass updates one level of nested layouts.
    for (int pass = 0; pass < 5; ++pass)
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    m_wizard.grab().save(folder + u'/' + name + u".png"_s);
}

QWidget *WizardDriver::findWidget(const QString &name)
{
    const QString pageName = u"page-"_s + step();
    auto *page = m_wizard.findChild<QWidget *>(pageName);
    if (name == pageName)
        return page;
    if (page != nullptr) {
        if (auto *widget = page->findChild<QWidget *>(name))
            return widget;
    }
    return m_wizard.findChild<QWidget *>(name);
}

} // namespace das::test
