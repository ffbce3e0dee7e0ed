#include "operate/ssh/checkednodespage.h"

#include "frame/look/icons.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/form.h"
#include "frame/widgets/secondarylabel.h"
#include "operate/ssh/hostcheckrows.h"
#include "operate/ssh/nodecheck.h"
#include "setup/nodes/nodetablemodel.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QPushButton>
#include <QSpinBox>

namespace das {

/// The line "Deploy over SSH" of the Nodes page. It opens the settings for signing in to the hosts,
/// and the results of the host check. It is closed until the plan or the user uses SSH.
class AccessPanel : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(das::AccessPanel)

public:
    AccessPanel(PlanSession &session, PlanPage &page, NodeCheck &hostCheck);

    Form &form() const { return *m_form; }
    /// Updates the fields from the session's plan, and the results from the host check.
    void load();

protected:
    /// Makes Enter check the hosts, instead of leaving the page.
    void keyPressEvent(QKeyEvent *event) override;

private:
    void addFields();
    void showResults();
    void openIfUsed();

    PlanPage &m_page;
    NodeCheck &m_hostCheck;
    Form *m_form;
    QPushButton *m_checkButton = nullptr;
    QWidget *m_results;
    CheckList *m_list;
    QLabel *m_timeLabel;
    bool m_isUsed = false;
};

AccessPanel::AccessPanel(PlanSession &session, PlanPage &page, NodeCheck &hostCheck)
    : m_page(page),
      m_hostCheck(hostCheck),
      m_form(new Form(session)),
      m_results(new QWidget),
      m_list(new CheckList(u"hostCheckList"_s, tr("Host check"))),
      m_timeLabel(new SecondaryLabel)
{
    addFields();
    m_timeLabel->setObjectName(u"hostCheckTime"_s);
    auto *results = newLayout<QVBoxLayout>(m_results, 1.0 / 3);
    results->setContentsMargins(0, Grid(this).lines(1.0 / 2), 0, 0);
    results->addWidget(m_list);
    m_timeLabel->setAlignment(Qt::AlignTrailing);
    results->addWidget(m_timeLabel);
    auto *column = newLayout<QVBoxLayout>(this, 0);
    column->addWidget(m_form);
    column->addWidget(m_results);
    connect(m_form->advancedButton(), &QAbstractButton::toggled, this, &AccessPanel::showResults);
    connect(&session, &PlanSession::planReplaced, this, [this] {
        m_isUsed = false;
        m_form->advancedButton()->setChecked(false);
    });
    connect(&hostCheck, &NodeCheck::changed, this, [this] {
        if (m_hostCheck.state() == NodeCheck::State::Running)
            m_form->advancedButton()->setChecked(true);
        showResults();
        // The results may be below the visible part of the page, where the user waits for them.
        if (!m_hostCheck.hosts().isEmpty() && isAncestorOf(QApplication::focusWidget()))
            m_form->scrollTo(this);
    });
}

void AccessPanel::load()
{
    m_form->load(m_form->session().plan());
    openIfUsed();
    showResults();
}

void AccessPanel::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QWidget::keyPressEvent(event);
    auto *focusedButton = qobject_cast<QAbstractButton *>(focusWidget());
    (focusedButton != nullptr ? focusedButton : m_checkButton)->click();
}

void AccessPanel::addFields()
{
    m_form->addAdvancedSection();
    m_form->advancedButton()->setObjectName(u"sshSectionButton"_s);
    m_form->advancedButton()->setText(tr("Deploy over SSH"));
    FormRow *row = m_form->addAdvancedRow();
    row->addLineEdit(
        {u"ssh/user"_s, u"sshUserEdit"_s, kNoWidthLimit, tr("from your SSH configuration")});
    row->addLineEdit({u"ssh/owner"_s, u"sshOwnerEdit"_s, kNoWidthLimit, tr("owner of the folder")});
    m_checkButton = row->addButton(tr("Chec&k hosts"), u"checkHostsButton"_s);
    connect(m_checkButton, &QPushButton::clicked, &m_hostCheck, &NodeCheck::checkHosts);

    row = m_form->addAdvancedRow();
    row->addSetting(u"ssh/keyFile"_s, u"sshKeyFileEdit"_s);
    row->addSetting(u"ssh/jumpHost"_s, u"sshJumpHostEdit"_s);
    row->addSpinBox(u"ssh/port"_s, u"sshPortEdit"_s)->setSpecialValueText(tr("Not set"));
    m_form->addAdvancedRow()->addSetting(u"cluster/closeEventPorts"_s, u"closeEventPortsCheck"_s);
}

/// Opens the section when the plan gets its first setting for SSH. The user may close it again.
void AccessPanel::openIfUsed()
{
    if (m_form->session().plan().ssh != SshPlan() && !std::exchange(m_isUsed, true))
        m_form->advancedButton()->setChecked(true);
}

void AccessPanel::showResults()
{
    m_checkButton->setEnabled(m_hostCheck.canConnect());
    const QList<CheckRow> rows = hostCheckRows(m_hostCheck, m_page);
    const bool hasResults = rows.size() > 1 || rows.first().state != State::NotChecked;
    m_list->setRows(rows);
    m_results->setVisible(hasResults && m_form->advancedButton()->isChecked());
    m_timeLabel->setVisible(!m_hostCheck.hosts().isEmpty());
    m_timeLabel->setText(tr("Checked at %1").arg(m_hostCheck.checkedAt().toString(u"HH:mm")));
}

CheckedNodesPage::CheckedNodesPage(PlanSession &session, NodeCheck &hostCheck)
    : NodesPage(session),
      m_hostCheck(hostCheck),
      m_accessPanel(new AccessPanel(session, *this, hostCheck))
{
    addSection(m_accessPanel);
    hostCheck.setPage(*this);
    connect(&session, &PlanSession::planReplaced, this, [this] { setHostCheckShown(false); });
    connect(&hostCheck, &NodeCheck::changed, this, [this] {
        showHostStates();
        emit statusChanged();
    });
}

StepStatus CheckedNodesPage::status() const
{
    const StepStatus status = NodesPage::status();
    const auto hostCount = [this](Severity severity) {
        return int(std::ranges::count_if(m_hostCheck.hosts(), [severity](const CheckedHost &host) {
            return !host.issues.isEmpty() && host.issues.first().severity == severity;
        }));
    };
    if (const int errorCount = hostCount(Severity::Error); errorCount > 0)
        return {tr("%n hosts are not ready", nullptr, errorCount), State::Error, status.subject};
    if (const int warningCount = hostCount(Severity::Warning); warningCount > 0)
        return {tr("%n hosts have warnings", nullptr, warningCount), State::Warning,
                status.subject};
    return status;
}

QString CheckedNodesPage::helpText() const
{
    return NodesPage::helpText() + u"\n\n"_s +
           tr("Only a deployment over SSH needs the settings under \"Deploy over SSH\". Check "
              "hosts "
              "signs in and checks Java, folders, ports and connections. It changes nothing.");
}

void CheckedNodesPage::testConnections()
{
    m_hostCheck.checkHosts();
}

bool CheckedNodesPage::focusField(const QString &planKey)
{
    return m_accessPanel->form().focusField(planKey) || NodesPage::focusField(planKey);
}

void CheckedNodesPage::load(const ClusterPlan &plan)
{
    NodesPage::load(plan);
    m_accessPanel->load();
    showHostStates();
}

void CheckedNodesPage::showHostStates()
{
    QHash<QString, StateText> states;
    if (m_hostCheck.state() == NodeCheck::State::Running) {
        for (const NodePlan &node : plan().nodes)
            states.insert(node.id, {u"running"_s, tr("Checking...")});
    }
    for (const CheckedHost &host : m_hostCheck.hosts()) {
        if (!host.issues.isEmpty())
            states.insert(host.node, {severityName(host.issues.first().severity),
                                      host.issues.first().summary});
        else if (host.isChecked)
            states.insert(host.node, {u"ok"_s, tr("Ready")});
    }
    tableModel().setHostStates(states);
    // The column stays when an edit outdates its results, so that the cells do not move.
    if (!states.isEmpty())
        setHostCheckShown(true);
}

} // namespace das
