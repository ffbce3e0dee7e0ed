#include "setup/eventstore/hostspanel.h"

#include "frame/session/plansession.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/elidedlabel.h"
#include "frame/widgets/plancelldelegate.h"
#include "frame/widgets/plantable.h"
#include "setup/eventstore/hostsmodel.h"

#include <QHBoxLayout>
#include <QItemSelectionModel>
#include <QLabel>
#include <QPushButton>
#include <QSet>
#include <QVBoxLayout>

namespace das {

namespace {

constexpr int kMinHostRows = 3;

} // namespace

HostsPanel::HostsPanel(PlanSession &session)
    : m_model(new HostsModel(session, this)),
      m_table(new PlanTable(u"hostsTable"_s))
{
    auto *layout = newLayout<QVBoxLayout>(this);
    layout->addWidget(createHeadingRow());
    m_table->setAccessibleName(tr("Host names"));
    m_table->setMinColumnWidthsInChars({22, 19.5, 20});
    m_table->setModel(m_model);
    m_table->setItemDelegate(new PlanCellDelegate(session, m_table));
    m_table->fitColumnsToWidth();
    layout->addWidget(m_table);
    m_table->setVisibleRowRange(kMinHostRows);
    connect(m_table, &PlanTable::removeRequested, this, &HostsPanel::removeSelectedHosts);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &HostsPanel::updateControls);
    connect(&session, &PlanSession::planChanged, this, &HostsPanel::updateControls);
    connect(&session, &PlanSession::planChanged, m_table, &PlanTable::fitColumnsToWidth);
    updateControls();
}

bool HostsPanel::focusHost(const QString &name)
{
    for (int row = 0; row < m_model->rowCount(); ++row) {
        if (HostName(name) != m_model->rows()[row].name)
            continue;
        m_table->setCurrentIndex(m_model->index(row, HostsModel::AddressColumn));
        m_table->setFocus(Qt::OtherFocusReason);
        return true;
    }
    return false;
}

QWidget *HostsPanel::createHeadingRow()
{
    auto *heading = new QWidget;
    auto *layout = newLayout<QHBoxLayout>(heading);
    auto *hint = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    hint->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    hint->setText(
        tr("Enter the addresses that DNS lacks, or a range: %1").arg(u"192.0.2.[31-33]"_s));
    layout->addWidget(newHeading(tr("Host names"), 1.15));
    layout->addWidget(hint, 1, Qt::AlignVCenter);
    QPushButton *addHostButton = newLinkButton(tr("&Add host"), u"addHostButton"_s);
    QPushButton *pasteButton = newLinkButton(tr("Pas&te"), u"pasteHostsButton"_s);
    pasteButton->setToolTip(
        tr("Paste lines of a hosts file, or names and addresses from a spreadsheet"));
    m_removeButton = newLinkButton(tr("&Remove"), u"removeHostButton"_s);
    connect(addHostButton, &QPushButton::clicked, this, &HostsPanel::addHost);
    connect(pasteButton, &QPushButton::clicked, this, &HostsPanel::pasteRequested);
    connect(m_removeButton, &QPushButton::clicked, this, &HostsPanel::removeSelectedHosts);
    for (QPushButton *button : {addHostButton, pasteButton, m_removeButton})
        layout->addWidget(button);
    return heading;
}

void HostsPanel::addHost()
{
    const int row = m_model->addEmptyHost();
    const QModelIndex name = m_model->index(row, HostsModel::NameColumn);
    m_table->setCurrentIndex(name);
    m_table->edit(name);
}

void HostsPanel::removeSelectedHosts()
{
    QSet<int> selectedRowNumbers;
    for (const QModelIndex &index : m_table->selectionModel()->selectedIndexes())
        selectedRowNumbers.insert(index.row());
    if (selectedRowNumbers.isEmpty())
        return;
    const int firstRemovedRow = *std::ranges::min_element(selectedRowNumbers);
    m_model->removeHosts({selectedRowNumbers.cbegin(), selectedRowNumbers.cend()});
    const int rowToSelect = std::min(firstRemovedRow, m_model->rowCount() - 1);
    m_table->setCurrentIndex(m_model->index(rowToSelect, HostsModel::NameColumn));
}

void HostsPanel::updateControls()
{
    m_removeButton->setEnabled(m_table->selectionModel()->hasSelection());
}

} // namespace das
