#include "nodes/addrangepopover.h"

#include "look/icons.h"
#include "nodes/rangeexpansion.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/plantable.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"

#include <QAction>
#include <QCheckBox>
#include <QGridLayout>
#include <QHash>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSet>
#include <QSignalBlocker>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kRangeWidth = 96; // x
constexpr int kPreviewRows = 4;

QList<RowColumn<RangeRow>> rangeColumns()
{
    QList<RowColumn<RangeRow>> columns;
    for (const NodeColumn column :
         {NodeColumn::Id, NodeColumn::Address, NodeColumn::Port, NodeColumn::PortOffset})
        columns.append({columnTitle(column),
                        [column](const RangeRow &row) { return cellText(row.first, column); }});
    columns.append({AddRangePopover::tr("Note"),
                    [](const RangeRow &row) { return row.second.words; },
                    [](const RangeRow &row) { return row.second.icon; }});
    return columns;
}

} // namespace

AddRangePopover::AddRangePopover(PlanSession &session, QWidget *host)
    : Popover(host),
      m_session(session),
      m_preview(new RowsModel<RangeRow>(rangeColumns(), this))
{
    setObjectName(u"addRangePopover"_s);
    const Grid grid(this);
    QVBoxLayout *layout = createTitledLayout(tr("Add nodes by range"));
    auto *form = new QGridLayout;
    form->setHorizontalSpacing(grid.lines(2.0 / 3));
    form->setVerticalSpacing(grid.lines(2.0 / 5));
    m_addresses = addField(form, tr("A&ddresses"), u"rangeAddressesEdit"_s, u"192.0.2.[21-27]"_s);
    setHelp(*m_addresses, tr("Enter one address per new node, or one for all."));
    m_names = addField(form, tr("Na&mes"), u"rangeNamesEdit"_s, u"das[1-7]"_s);
    setHelp(*m_names, tr("Enter one name per new node, or one that counts up."));
    m_hostNames =
        addField(form, tr("&Host names"), u"rangeHostNamesEdit"_s, u"das[1-7].example.org"_s);
    setHelp(*m_hostNames, columnHelp(NodeColumn::HostName));
    addRoles(form);
    layout->addLayout(form);
    layout->addWidget(buildPreview());
    layout->addLayout(buildFooter());
    refresh();
}

void AddRangePopover::openFor(Roles roles, QWidget *anchor)
{
    for (QLineEdit *field : {m_addresses, m_names, m_hostNames}) {
        const QSignalBlocker blocker(field);
        field->clear();
    }
    for (qsizetype i = 0; i < m_roles.size(); ++i) {
        const QSignalBlocker blocker(m_roles[i]);
        m_roles[i]->setChecked(roles.testFlag(allRoles()[i]));
    }
    refresh();
    openAt(anchor, Grid(this).chars(kRangeWidth));
    m_addresses->setFocus(Qt::PopupFocusReason);
}

QLineEdit *AddRangePopover::addField(QGridLayout *form, const QString &label, const QString &name,
                                     const QString &example) const
{
    auto *edit = new QLineEdit;
    edit->setObjectName(name);
    edit->setPlaceholderText(example);
    edit->setAccessibleName(withoutMnemonic(label));
    auto *text = new QLabel(label);
    text->setBuddy(edit);
    const int row = form->rowCount();
    form->addWidget(text, row, 0);
    form->addWidget(edit, row, 1);
    edit->addAction(icon(u"error"_s), QLineEdit::TrailingPosition)->setVisible(false);
    connect(edit, &QLineEdit::textChanged, this, &AddRangePopover::refresh);
    return edit;
}

void AddRangePopover::addRoles(QGridLayout *form)
{
    auto *boxes = new QHBoxLayout;
    boxes->setSpacing(Grid(this).lines());
    for (const NodeColumn column :
         {NodeColumn::Receiver, NodeColumn::Indexer, NodeColumn::Analyzer, NodeColumn::Dashboard}) {
        auto *box = new QCheckBox(columnTitle(column));
        box->setObjectName(u"range%1Check"_s.arg(columnTitle(column)));
        setHelp(*box, columnHelp(column));
        connect(box, &QCheckBox::toggled, this, &AddRangePopover::refresh);
        m_roles.append(box);
        boxes->addWidget(box);
    }
    boxes->addStretch();
    const int row = form->rowCount();
    form->addWidget(new QLabel(tr("Roles")), row, 0);
    form->addLayout(boxes, row, 1);
}

QWidget *AddRangePopover::buildPreview()
{
    constexpr int kRemarkColumn = 4;
    PlanTable *table = newReadOnlyTable(m_preview, u"rangePreviewTable"_s, tr("New nodes"),
                                        {14, 18}, kRemarkColumn);
    table->setSelectionMode(QAbstractItemView::NoSelection);
    table->setFocusPolicy(Qt::NoFocus);
    table->setVisibleRowRange(kPreviewRows, kPreviewRows); // nothing jumps while one types
    return table;
}

QLayout *AddRangePopover::buildFooter()
{
    const Grid grid(this);
    auto *footer = newLayout<QHBoxLayout>();
    m_stateIcon = new StateIcon(u"error"_s);
    m_stateIcon->setAlignedToFirstLine(false);
    footer->addWidget(m_stateIcon);
    m_state = new SecondaryLabel;
    m_state->setObjectName(u"rangeStateLabel"_s);
    m_state->setMinimumHeight(grid.lines(2)); // two lines: nothing jumps when it gets longer
    footer->addWidget(m_state, 1);
    QPushButton *cancel = newButton(tr("Cancel"), u"rangeCancelButton"_s);
    connect(cancel, &QPushButton::clicked, this, &AddRangePopover::closeAndReturnFocus);
    footer->addWidget(cancel);
    m_add = newButton({}, u"rangeAddButton"_s);
    connect(m_add, &QPushButton::clicked, this, &AddRangePopover::accept);
    footer->addWidget(m_add);
    return footer;
}

void AddRangePopover::refresh()
{
    NewNodesRequest request;
    for (qsizetype i = 0; i < m_roles.size(); ++i)
        request.roles.setFlag(allRoles()[i], m_roles[i]->isChecked());
    QStringList problems{readField(*m_addresses, request.addresses),
                         readField(*m_names, request.names),
                         readField(*m_hostNames, request.hostNames)};
    problems.removeAll(QString());
    const QString problem = problems.isEmpty() ? mismatch(request) : problems.first();
    m_nodes.clear();
    if (problem.isEmpty())
        m_nodes = createRequestedNodes(m_session.plan(), m_session.profile(), request);
    showNodes();
    say(problem);
    const auto count = static_cast<int>(m_nodes.size());
    m_add->setEnabled(count > 0);
    m_add->setText(count == 0 ? tr("Add nodes") : tr("Add %n nodes", nullptr, count));
}

QString AddRangePopover::readField(QLineEdit &field, QStringList &values)
{
    const Result<QStringList> expandedValues = expandRangePatterns(field.text());
    values = expandedValues.value_or(QStringList());
    const QString problem = expandedValues ? QString() : expandedValues.error().message;
    QAction *error = field.actions().constFirst();
    error->setVisible(!problem.isEmpty());
    error->setText(problem); // its name, and its tool tip
    field.setAccessibleDescription(problem.isEmpty() ? field.whatsThis() : problem);
    return problem;
}

/// Each field gives one value for a node; one name counts up, one address is one machine for all.
QString AddRangePopover::mismatch(const NewNodesRequest &request)
{
    const qsizetype count =
        std::max({request.addresses.size(), request.names.size(), request.hostNames.size()});
    const auto fits = [count](const QStringList &values, bool oneForAll) {
        return values.isEmpty() || values.size() == count || (oneForAll && values.size() == 1);
    };
    if (!fits(request.addresses, true))
        return tr("%1 addresses for %2 nodes").arg(request.addresses.size()).arg(count);
    if (!fits(request.names, true))
        return tr("%1 names for %2 nodes").arg(request.names.size()).arg(count);
    if (!fits(request.hostNames, false))
        return tr("%1 host names for %2 nodes").arg(request.hostNames.size()).arg(count);
    return {};
}

void AddRangePopover::showNodes()
{
    QSet<QString> ids;
    QHash<QString, QString> machines; // the first node on each address
    const auto note = [&](const NodePlan &node) {
        ids.insert(node.id.toLower());
        if (!node.ip.isEmpty() && !machines.contains(node.ip))
            machines.insert(node.ip, node.id);
    };
    std::ranges::for_each(m_session.plan().nodes, note);
    QList<RangeRow> rows;
    for (const NodePlan &node : std::as_const(m_nodes)) {
        StateText remark{{}, node.ip.isEmpty() ? tr("no address") : tr("new host")};
        if (ids.contains(node.id.toLower()))
            remark = {u"warning"_s, tr("%1 already exists").arg(node.id)};
        else if (machines.contains(node.ip))
            remark = {u"hint"_s, tr("same host as %1").arg(machines[node.ip])};
        rows.append({node, remark});
        note(node);
    }
    m_preview->setRows(rows);
}

void AddRangePopover::say(const QString &problem)
{
    m_stateIcon->setVisible(!problem.isEmpty());
    m_state->setText(!problem.isEmpty() ? problem
                     : m_nodes.isEmpty()
                         ? tr("Write a range as [1-7], or as [01-12] to keep the zeros.")
                         : tr("Ports and port offsets are chosen without conflicts."));
}

void AddRangePopover::accept()
{
    if (!m_add->isEnabled())
        return;
    const QList<NodePlan> nodes = m_nodes;
    closeAndReturnFocus();
    emit accepted(nodes);
}

} // namespace das
