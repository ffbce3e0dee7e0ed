#include "base/plan/sampleplan.h"
#include "frame/look/appstyle.h"
#include "frame/page/planpage.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QHeaderView>
#include <QImage>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRadioButton>
#include <QScreen>
#include <QTabBar>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace das::tst_keyboard {

namespace {

/// The number of pixels that must change when a widget gets the focus. A text cursor alone changes
/// fewer.
constexpr int kMinFocusIndicatorPixels = 24;
using test::kBackgroundWorkTimeoutMs;
/// The focus frame may extend this many pixels beyond its widget.
constexpr int kFocusFrameMargin = 3;

/// Returns the sample plan with two database servers, so that the Databases page shows tabs.
ClusterPlan planWithTwoDatabaseServers()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.connections.append(plan.connection());
    plan.connections.last().name = u"second"_s;
    return plan;
}

struct AllPagesDriver : test::WizardDriver {
    AllPagesDriver() : test::WizardDriver(planWithTwoDatabaseServers())
    {
        for (const QString &id : wizard().stepIds())
            session().visitedSteps().add(id);
        wizard().resize(1400, 1000);
    }

    /// Shows each page and each of its tabs in turn. Each time, calls `inspect` with the page's ID,
    /// followed by the tab's title for every tab but the first.
    void visitPagesAndTabs(const std::function<void(const QString &pageName)> &inspect)
    {
        for (const QString &id : wizard().stepIds()) {
            wizard().goToStep(id);
            const PlanPage *page = wizard().page(id);
            QVERIFY(QTest::qWaitFor([page] { return page->status().state != State::Running; },
                                    kBackgroundWorkTimeoutMs));
            inspect(id);
            for (QTabBar *tabs : wizard().page(id)->findChildren<QTabBar *>()) {
                for (int tab = 1; tabs->isVisible() && tab < tabs->count(); ++tab) {
                    tabs->setCurrentIndex(tab);
                    inspect(id + u' ' + tabs->tabText(tab));
                }
            }
        }
    }

    QImage grabWidget(const QWidget &widget)
    {
        const QRect bounds(widget.mapTo(&wizard(), QPoint()), widget.size());
        return wizard()
            .grab(bounds.adjusted(-kFocusFrameMargin, -kFocusFrameMargin, kFocusFrameMargin,
                                  kFocusFrameMargin))
            .toImage()
            .convertToFormat(QImage::Format_RGB32);
    }
};

int countDifferentPixels(const QImage &firstImage, const QImage &secondImage)
{
    int count = 0;
    for (int y = 0; y < firstImage.height(); ++y) {
        for (int x = 0; x < firstImage.width(); ++x)
            count += firstImage.pixel(x, y) == secondImage.pixel(x, y) ? 0 : 1;
    }
    return count;
}

bool isTabStop(const QWidget &widget)
{
    return widget.isVisible() && widget.isEnabled() &&
           (widget.focusPolicy() & Qt::TabFocus) == Qt::TabFocus && widget.focusProxy() == nullptr;
}

/// Returns true if `widget` responds to the mouse and is not an internal part of another widget.
bool isClickableWidget(const QWidget &widget)
{
    const QWidget *parent = widget.parentWidget();
    const auto *toolButton = qobject_cast<const QToolButton *>(&widget);
    if (toolButton != nullptr && qobject_cast<const QLineEdit *>(parent) != nullptr &&
        toolButton->defaultAction()->objectName().isEmpty())
        return false; // This button is only a status icon inside a line edit.
    const bool isPartOfCompositeWidget =
        qobject_cast<const QAbstractSpinBox *>(parent) != nullptr ||
        qobject_cast<const QTabBar *>(parent) != nullptr ||
        qobject_cast<const QTableView *>(parent) != nullptr ||
        qobject_cast<const QHeaderView *>(&widget) != nullptr;
    return !isPartOfCompositeWidget &&
           (qobject_cast<const QAbstractButton *>(&widget) != nullptr ||
            qobject_cast<const QLineEdit *>(&widget) != nullptr ||
            qobject_cast<const QAbstractSpinBox *>(&widget) != nullptr ||
            qobject_cast<const QComboBox *>(&widget) != nullptr ||
            qobject_cast<const QAbstractItemView *>(&widget) != nullptr ||
            qobject_cast<const QPlainTextEdit *>(&widget) != nullptr ||
            qobject_cast<const QTabBar *>(&widget) != nullptr);
}

bool hasShortcut(const QWidget &widget)
{
    if (const auto *button = qobject_cast<const QAbstractButton *>(&widget);
        button != nullptr && !button->shortcut().isEmpty())
        return true;
    const auto *toolButton = qobject_cast<const QToolButton *>(&widget);
    return toolButton != nullptr && toolButton->defaultAction() != nullptr &&
           !toolButton->defaultAction()->shortcut().isEmpty();
}

QString describeWidget(const QWidget &widget)
{
    return QLatin1StringView(widget.metaObject()->className()) + u' ' + widget.objectName();
}

} // namespace

/// Checks that the keyboard can reach every control, and that the focus is always visible.
class TestKeyboard : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void tab_reaches_every_clickable_widget();
    void focus_is_visible_data();
    void focus_is_visible();
};

void TestKeyboard::initTestCase()
{
    QApplication::setStyle(new AppStyle);
}

void TestKeyboard::tab_reaches_every_clickable_widget()
{
    AllPagesDriver driver;
    QStringList unreachableWidgets;
    int tabStopCount = 0;
    driver.visitPagesAndTabs([&](const QString &pageName) {
        QSet<const QWidget *> tabStops;
        driver.find(u"stepList"_s)->setFocus();
        for (const QWidget *focused = QApplication::focusWidget(); !tabStops.contains(focused);
             focused = QApplication::focusWidget()) {
            tabStops.insert(focused);
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        }
        tabStopCount += static_cast<int>(tabStops.size());
        for (const QWidget *widget : driver.wizard().findChildren<QWidget *>()) {
            const auto *radio = qobject_cast<const QRadioButton *>(widget);
            const bool isReachedByArrowKeys = radio != nullptr && !radio->isChecked();
            if (widget->isVisible() && widget->isEnabled() && isClickableWidget(*widget) &&
                !isReachedByArrowKeys && !hasShortcut(*widget) && !tabStops.contains(widget))
                unreachableWidgets.append(pageName + u": "_s + describeWidget(*widget));
        }
    });
    QVERIFY2(unreachableWidgets.isEmpty(), qPrintable(unreachableWidgets.join(u'\n')));
    QVERIFY2(tabStopCount > 120, qPrintable(QString::number(tabStopCount)));
}

void TestKeyboard::focus_is_visible_data()
{
    QTest::addColumn<QPalette>("palette");
    QTest::newRow("light") << QPalette(QColor(0xfcfcfc), QColor(0xeff0f1));
    QTest::newRow("dark") << QPalette(QColor(0x31363b), QColor(0x2a2e32));
}

void TestKeyboard::focus_is_visible()
{
    QFETCH(const QPalette, palette);
    QApplication::setPalette(palette);
    AllPagesDriver driver;
    QStringList widgetsWithoutFocusIndicator;
    int inspectedWidgetCount = 0;
    driver.visitPagesAndTabs([&](const QString &pageName) {
        for (QWidget *widget : driver.wizard().findChildren<QWidget *>()) {
            if (!isTabStop(*widget) || widget->visibleRegion().isEmpty())
                continue;
            QWidget *widgetToTakeFocusAway = driver.find(u"stepList"_s);
            if (widgetToTakeFocusAway == widget)
                widgetToTakeFocusAway = driver.find(u"planButton"_s);
            widget->setFocus(Qt::ShortcutFocusReason);
            const QImage focusedImage = driver.grabWidget(*widget);
            widgetToTakeFocusAway->setFocus(Qt::ShortcutFocusReason);
            const int changedPixelCount =
                countDifferentPixels(focusedImage, driver.grabWidget(*widget));
            ++inspectedWidgetCount;
            if (changedPixelCount < kMinFocusIndicatorPixels)
                widgetsWithoutFocusIndicator.append(
                    u"%1: %2 %3"_s.arg(pageName, describeWidget(*widget)).arg(changedPixelCount));
        }
    });
    widgetsWithoutFocusIndicator.removeDuplicates();
    QVERIFY2(widgetsWithoutFocusIndicator.isEmpty(),
             qPrintable(widgetsWithoutFocusIndicator.join(u'\n')));
    QVERIFY2(inspectedWidgetCount > 120, qPrintable(QString::number(inspectedWidgetCount)));
}

const test::Registration<TestKeyboard, QApplication> registration;

} // namespace das::tst_keyboard

#include "tst_keyboard.moc"
