#include "export/samplepackzip.h"
#include "plan/sampleplan.h"
#include "support/person.h"
#include "support/sanitizers.h"
#include "support/stall.h"

#include <QAbstractButton>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QHeaderView>
#include <QMenu>
#include <QPointer>
#include <QTest>
#include <QUndoStack>

#include <functional>
#include <utility>

using namespace Qt::StringLiterals;

namespace das {

using test::longestStall;
using test::Person;

namespace {

#if defined(__OPTIMIZE__) && !DAS_HAS_SANITIZER
constexpr int kNodes = 200;
constexpr double kUnnoticed = 50; // ms
#else
constexpr int kNodes = 20; // for what sanitizers find
constexpr double kUnnoticed = 1000;
#endif

ClusterPlan planOf(int nodes)
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    const QList<NodePlan> kinds = plan.nodes;
    plan.nodes.clear();
    for (int i = 1; i <= nodes; ++i) {
        NodePlan node = kinds[i % kinds.size()];
        node.id = u"node%1"_s.arg(i);
        node.ip = u"10.20.0.%1"_s.arg(i);
        node.hostName = u"node%1.example.com"_s.arg(i);
        node.managementHostName = u"mgt."_s + node.hostName;
        node.database = u"das%1"_s.arg(i);
        plan.nodes.append(node);
    }
    plan.deploymentSync.autoCommitNode = u"node1"_s;
    return plan;
}

struct Act {
    QString name;
    std::function<void()> act;
};

Act press(Qt::Key key)
{
    return {QKeySequence(key).toString(), [key] {
                if (QWidget *focus = QApplication::focusWidget())
                    QTest::keyClick(focus, key);
            }};
}

Act click(QWidget *widget, const QPoint &place)
{
    return {u"click"_s, [widget, place] { QTest::mouseClick(widget, Qt::LeftButton, {}, place); }};
}

/// In each column of the row at the top, then to the others.
QList<Act> actsOnRows(QAbstractItemView &view)
{
    QList<Act> acts;
    const QModelIndex top = view.indexAt({1, 1});
    for (int column = 0; top.isValid() && column < view.model()->columnCount(); ++column) {
        const QRect cell = view.visualRect(top.siblingAtColumn(column));
        if (!cell.isEmpty())
            acts += {click(view.viewport(), cell.center()), press(Qt::Key_1), press(Qt::Key_Return),
                     press(Qt::Key_Space)};
    }
    return acts + QList{press(Qt::Key_Down), press(Qt::Key_End), press(Qt::Key_Home)};
}

QList<Act> actsOn(QWidget *control)
{
    if (auto *view = qobject_cast<QAbstractItemView *>(control))
        return actsOnRows(*view);
    // Of a check box, only the box and its text can be hit.
    const int half = control->height() / 2;
    const Act hit = click(control, QPoint(std::min(half, control->width() / 2), half));
    if (qobject_cast<QAbstractButton *>(control) != nullptr)
        return {hit};
    return {hit, press(Qt::Key_1), press(Qt::Key_Down), press(Qt::Key_Return)};
}

bool isControl(const QWidget *widget)
{
    const bool isPart = widget->focusProxy() != nullptr ||
                        qobject_cast<const QHeaderView *>(widget) != nullptr ||
                        qobject_cast<const QAbstractSpinBox *>(widget->parent()) != nullptr ||
                        qobject_cast<const QComboBox *>(widget->parent()) != nullptr;
    return widget->isVisible() && widget->isEnabled() && !isPart &&
           (widget->focusPolicy() != Qt::NoFocus ||
            qobject_cast<const QAbstractButton *>(widget) != nullptr);
}

/// One name for the same control of each row.
QString nameOf(const QWidget *control)
{
    if (!control->objectName().isEmpty())
        return control->objectName();
    const auto *button = qobject_cast<const QAbstractButton *>(control);
    return QString::fromLatin1(control->metaObject()->className()) + u' ' +
           (button != nullptr ? button->text() : control->accessibleName());
}

/// Someone who tries each control of a page, and those that come up then. The plan stays.
class Walk {
public:
    explicit Walk(const QString &page);
    /// What blocked the window for longer than one notices, and for how many ms.
    QMap<QString, double> findStalls();

private:
    void measure(const QString &name, const std::function<void()> &act);
    void tryMenu(const QString &name, QMenu &menu);
    QWidget *nextControl();
    void putBack();

    QString m_page;
    ClusterPlan m_plan;
    Person m_person;
    SetupWizard &m_wizard = m_person.driver().wizard();
    QSet<QString> m_tried;
    QMap<QString, double> m_stalls;
};

Walk::Walk(const QString &page) : m_page(page), m_plan(planOf(kNodes)), m_person(m_plan)
{
    const Result<QString> pack = writeSamplePack(m_person.path(u"pack"_s));
    QVERIFY(pack);
    m_plan.source = *pack;
    m_person.driver().dialogs().path = m_person.path(u"drawing"_s);
    putBack();
}

QMap<QString, double> Walk::findStalls()
{
    const auto open = [this] { m_wizard.goToStep(m_page); };
    measure(u"opening"_s, open);
    while (QWidget *control = nextControl()) {
        const QString name = nameOf(control);
        const QPointer<QWidget> there = control;
        for (const Act &act : actsOn(control)) {
            if (there == nullptr || !there->isVisible())
                break;
            measure(name + u": "_s + act.name, act.act);
            if (auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget()))
                tryMenu(name, *menu);
        }
        putBack();
        measure(u"opening"_s, open); // where the control led away
    }
    return m_stalls;
}

void Walk::measure(const QString &name, const std::function<void()> &act)
{
    const double stall = longestStall(act);
    if (stall > kUnnoticed)
        m_stalls[name] = std::max(stall, m_stalls[name]);
}

void Walk::tryMenu(const QString &name, QMenu &menu)
{
    menu.close();
    for (QAction *action : menu.actions()) {
        if (action->isEnabled() && action->menu() == nullptr)
            measure(name + u": "_s + action->text(), [action] { action->trigger(); });
    }
}

QWidget *Walk::nextControl()
{
    for (QWidget *widget : m_wizard.findChildren<QWidget *>()) {
        if (isControl(widget) && !m_tried.contains(nameOf(widget))) {
            m_tried.insert(nameOf(widget));
            return widget;
        }
    }
    return nullptr;
}

void Walk::putBack()
{
    for (QWidget *above : {QApplication::activePopupWidget(), QApplication::activeModalWidget()}) {
        if (above != nullptr)
            above->close();
    }
    PlanSession &session = m_person.driver().session();
    session.undoStack().setIndex(0);
    if (session.plan() != m_plan)
        session.start(m_plan);
    for (const QString &step : m_wizard.stepIds())
        session.markVisited(step);
    m_wizard.show(); // the last step's button closes it
    longestStall([] {});
}

} // namespace

class LivelinessTest : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void control_NeverBlocksTheWindow_data();
    void control_NeverBlocksTheWindow();
};

void LivelinessTest::initTestCase()
{
    qputenv("PATH", ""); // no program that goes to other machines is found
}

void LivelinessTest::control_NeverBlocksTheWindow_data()
{
    QTest::addColumn<QString>("page");
    for (const PageEntry &page : pageTable())
        QTest::newRow(qPrintable(page.id)) << page.id;
}

void LivelinessTest::control_NeverBlocksTheWindow()
{
    QFETCH(const QString, page);
    constexpr int kWalks = 5;
    QMap<QString, double> stalls = Walk(page).findStalls();
    for (int walk = 1; walk < kWalks && !stalls.isEmpty(); ++walk) {
        const QMap<QString, double> again = Walk(page).findStalls();
        stalls.removeIf([&](auto stall) { return !again.contains(stall.key()); });
        for (auto stall = stalls.begin(); stall != stalls.end(); ++stall)
            *stall = std::min(*stall, again[stall.key()]);
    }
    QStringList told;
    for (auto stall = stalls.cbegin(); stall != stalls.cend(); ++stall)
        told.append(u"%1 (%2 ms)"_s.arg(stall.key()).arg(*stall, 0, 'f', 0));
    QVERIFY2(told.isEmpty(), qPrintable(told.join(u", "_s)));
}

} // namespace das

QTEST_MAIN(das::LivelinessTest)

#include "tst_liveliness.moc"
