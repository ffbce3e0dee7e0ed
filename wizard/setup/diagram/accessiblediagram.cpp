#include "setup/diagram/accessiblediagram.h"

#include "base/support/literals.h"
#include "setup/diagram/diagramview.h"

#include <QAccessibleWidget>
#include <QHash>
#include <QPointer>

namespace das {

namespace {

/// Exposes one card (the box of a node or service) of the cluster diagram to screen readers. It
/// refers to the card by index, and is invalid while no card has that index.
class AccessibleCard : public QAccessibleInterface, public QAccessibleActionInterface {
public:
    AccessibleCard(DiagramView *view, int index) : m_view(view), m_index(index) {}

    int index() const { return m_index; }

    bool isValid() const override { return m_view != nullptr && m_index < m_view->cards().size(); }
    QObject *object() const override { return nullptr; }
    QAccessibleInterface *parent() const override
    {
        return QAccessible::queryAccessibleInterface(m_view);
    }
    QAccessibleInterface *child(int /*index*/) const override { return nullptr; }
    QAccessibleInterface *childAt(int /*x*/, int /*y*/) const override { return nullptr; }
    int childCount() const override { return 0; }
    int indexOfChild(const QAccessibleInterface * /*child*/) const override { return -1; }
    QAccessible::Role role() const override { return QAccessible::ListItem; }
    void setText(QAccessible::Text /*kind*/, const QString & /*text*/) override {}

    QString text(QAccessible::Text kind) const override
    {
        if (kind == QAccessible::Name)
            return card().label;
        return kind == QAccessible::Description ? card().details.join(". "_L1) : QString();
    }

    QRect rect() const override
    {
        if (!isValid())
            return {};
        return m_view->cardRect(card().id).translated(m_view->viewport()->mapToGlobal(QPoint()));
    }

    QAccessible::State state() const override
    {
        QAccessible::State state;
        state.focusable = true;
        state.selectable = true;
        state.invisible = !isValid() || !m_view->isVisible();
        state.selected = isValid() && m_view->selectedCard().id == card().id;
        state.expandable = state.collapsed = !card().foldedIds.isEmpty();
        state.focused = state.selected != 0 && m_view->hasFocus();
        return state;
    }

    void *interface_cast(QAccessible::InterfaceType type) override
    {
        return type == QAccessible::ActionInterface
                   ? static_cast<QAccessibleActionInterface *>(this)
                   : nullptr;
    }
    QStringList actionNames() const override { return {pressAction(), setFocusAction()}; }
    QStringList keyBindingsForAction(const QString & /*name*/) const override { return {}; }
    void doAction(const QString &name) override
    {
        if (!actionNames().contains(name) || !isValid())
            return;
        m_view->setFocus();
        m_view->selectCard(card().id);
        if (name == pressAction())
            m_view->activateSelectedCard();
    }

private:
    DiagramBox card() const { return isValid() ? m_view->cards().at(m_index) : DiagramBox(); }

    QPointer<DiagramView> m_view;
    int m_index;
};

class AccessibleDiagram : public QAccessibleWidget {
public:
    explicit AccessibleDiagram(DiagramView *view) : QAccessibleWidget(view, QAccessible::List) {}
    Q_DISABLE_COPY_MOVE(AccessibleDiagram)
    ~AccessibleDiagram() override
    {
        for (const QAccessible::Id id : std::as_const(m_cardIds))
            QAccessible::deleteAccessibleInterface(id);
    }

    int childCount() const override
    {
        return view() == nullptr ? 0 : static_cast<int>(view()->cards().size());
    }

    QAccessibleInterface *child(int index) const override
    {
        if (index < 0 || index >= childCount())
            return nullptr;
        if (!m_cardIds.contains(index))
            m_cardIds.insert(
                index, QAccessible::registerAccessibleInterface(new AccessibleCard(view(), index)));
        return QAccessible::accessibleInterface(m_cardIds.value(index));
    }

    int indexOfChild(const QAccessibleInterface *child) const override
    {
        const auto *card = dynamic_cast<const AccessibleCard *>(child);
        return card == nullptr ? -1 : card->index();
    }

    QAccessibleInterface *focusChild() const override
    {
        if (view() == nullptr || !view()->hasFocus())
            return nullptr;
        return child(static_cast<int>(view()->indexOfCard(view()->selectedCard().id)));
    }

private:
    /// Returns the view, or nullptr while it is being destroyed.
    DiagramView *view() const { return qobject_cast<DiagramView *>(object()); }

    /// The accessibility ID of each diagram card, by card index. Qt owns the interface objects.
    mutable QHash<int, QAccessible::Id> m_cardIds;
};

} // namespace

QAccessibleInterface *createAccessibleDiagram(const QString & /*className*/, QObject *object)
{
    auto *view = qobject_cast<DiagramView *>(object);
    return view == nullptr ? nullptr : new AccessibleDiagram(view);
}

} // namespace das
