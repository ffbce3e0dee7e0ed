#pragma once

#include "nodes/nodeedits.h"
#include "session/plansession.h"
#include "steps/stepstatus.h"
#include "widgets/popover.h"
#include "widgets/rowsmodel.h"

#include <QList>

class QCheckBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace das {

class StateIcon;

/// A node that a range stands for, and what there is to say of it.
using RangeRow = std::pair<NodePlan, StateText>;

/// "Add nodes by range": patterns of addresses, names and host names, with the nodes that they
/// stand for before they are added.
class AddRangePopover : public Popover {
    Q_OBJECT

public:
    AddRangePopover(PlanSession &session, QWidget *host);

    /// Opens empty, with the roles of a node that is there already.
    void openFor(Roles roles, QWidget *anchor);

signals:
    void accepted(const QList<NodePlan> &nodes);

protected:
    void accept() override;

private:
    QLineEdit *addField(QGridLayout *form, const QString &label, const QString &name,
                        const QString &example) const;
    void addRoles(QGridLayout *form);
    QWidget *buildPreview();
    QLayout *buildFooter();
    void refresh();
    /// Returns what is wrong with the text of the field; empty: nothing.
    static QString readField(QLineEdit &field, QStringList &values);
    static QString mismatch(const NewNodesRequest &request);
    void showNodes();
    void say(const QString &problem);

    PlanSession &m_session;
    QLineEdit *m_addresses = nullptr;
    QLineEdit *m_names = nullptr;
    QLineEdit *m_hostNames = nullptr;
    QList<QCheckBox *> m_roles; ///< in the order of allRoles()
    RowsModel<RangeRow> *m_preview;
    StateIcon *m_stateIcon = nullptr;
    QLabel *m_state = nullptr;
    QPushButton *m_add = nullptr;
    QList<NodePlan> m_nodes;
};

} // namespace das
