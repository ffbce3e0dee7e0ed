#include "review/changesummary.h"

#include "look/colours.h"
#include "plan/planvalues.h"
#include "review/changetexts.h"
#include "review/reviewsummaryview.h"
#include "session/plansession.h"
#include "steps/stepnames.h"
#include "support/text.h"
#include "widgets/checklist.h"
#include "widgets/controls.h"
#include "widgets/stateicon.h"
#include "widgets/wrappingcheckbox.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>

namespace das {

namespace {

/// A box in the colour of a warning.
class WarningBox : public QWidget {
protected:
    void paintEvent(QPaintEvent * /*event*/) override
    {
        fillBox(*this, severityBackgroundColour(Severity::Warning, palette()));
    }
};

QLabel *newWrappedLabel(const QString &objectName)
{
    auto *label = new QLabel;
    label->setObjectName(objectName);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    return label;
}

QString iconForSetting(const QString &key)
{
    static const QHash<QString, QString> iconByStep{{u"nodes"_s, u"server"_s},
                                                    {u"databases"_s, u"database"_s},
                                                    {u"event-store"_s, u"disks"_s},
                                                    {u"deployment-synchronizer"_s, u"branch"_s},
                                                    {u"security"_s, u"locked"_s}};
    return iconByStep.value(stepForPlanKey(key), u"file"_s);
}

QList<CheckRow> rowsOfChanges(const Review &review)
{
    QList<CheckRow> rows;
    const auto addRow = [&rows](const QString &iconName, const QString &text) {
        rows.append({.id = u"change%1"_s.arg(rows.size()), .title = text, .icon = iconName});
    };
    for (const SettingChange &setting : review.settings)
        addRow(iconForSetting(setting.key), setting.text());
    for (const QString &text : describeChangesWithoutStoredPlan(review))
        addRow(u"file"_s, text);
    return rows;
}

/// Returns the nodes whose servers the run starts or stops, with an arrow before each new group.
QList<Chip> chipsInRestartOrder(const Review &review, const ClusterPlan &plan)
{
    QList<Chip> chips;
    int previousGroup = 0;
    for (const NodeProgress &node : review.isFilesOnly ? QList<NodeProgress>() : review.nodes) {
        if (node.group == 0 || node.plannedAction.isEmpty())
            continue;
        const NodePlan *planned = plan.node(node.node);
        const bool beginsGroup = std::exchange(previousGroup, node.group) != node.group;
        chips.append({.text = node.node,
                      .roles = planned != nullptr ? planned->roles : Roles(),
                      .followsArrow = beginsGroup && !chips.isEmpty()});
    }
    return chips;
}

QString restartOrderText(const Review &review)
{
    if (review.stopsAllServers)
        return ChangeSummary::tr("All servers stop, and then start in this order.");
    if (!review.stopsServers)
        return ChangeSummary::tr("The servers start in this order.");
    return ChangeSummary::tr("The nodes change one at a time, in this order. If one does not join "
                             "again, it gets its old files back and the deployment stops.");
}

} // namespace

ChangeSummary::ChangeSummary(PlanSession &session)
    : m_session(session),
      m_changes(new CheckList(u"reviewChanges"_s, tr("Changes"), CheckList::Appearance::Framed)),
      m_consequencesHeading(newHeading(tr("What will happen"), 1.15)),
      m_restartLabel(newWrappedLabel(u"restartText"_s)),
      m_restartOrder(new ChipRow),
      m_remarks(new ReviewSummaryView),
      m_lossLabel(newWrappedLabel(u"lossText"_s)),
      m_lossBox(createLossBox())
{
    m_restartOrder->setObjectName(u"restartOrder"_s);
    m_consequencesHeading->setContentsMargins(0, Grid(this).lines(1.0 / 2), 0, 0);
    auto *column = newLayout<QVBoxLayout>(this);
    for (QWidget *part :
         std::initializer_list<QWidget *>{m_changes, m_consequencesHeading, m_restartLabel,
                                          m_restartOrder, m_lossBox, m_remarks})
        column->addWidget(part);
    column->addStretch(1);
}

QWidget *ChangeSummary::createLossBox()
{
    const Setting &closing = *settingForPlanKey(u"cluster/closeEventPorts"_s);
    m_closeEventPortsCheckBox = new WrappingCheckBox(
        Text::tr(closing.label), u"sshDeployEventPortsCheck"_s, Text::tr(closing.help));
    connect(m_closeEventPortsCheckBox, &QCheckBox::clicked, this, [this](bool isChecked) {
        m_session.update(tr("change of the event ports"), [isChecked](ClusterPlan &changed) {
            changed.cluster.closesEventPorts = isChecked;
        });
    });
    auto *texts = newLayout<QVBoxLayout>(nullptr, 1.0 / 3);
    texts->addWidget(newHeading(tr("What may be lost")));
    texts->addWidget(m_lossLabel);
    texts->addWidget(m_closeEventPortsCheckBox);
    auto *box = new WarningBox;
    auto *row = newLayout<QHBoxLayout>(box, 3.0 / 4);
    row->setContentsMargins(QMargins() + Grid(this).lines(5.0 / 6));
    row->addWidget(new StateIcon(u"warning"_s), 0, Qt::AlignTop);
    row->addLayout(texts, 1);
    return box;
}

void ChangeSummary::showReview(const Review &review)
{
    m_changes->setRows(rowsOfChanges(review));
    m_changes->setVisible(!m_changes->rows().isEmpty());
    showConsequences(review);
    showLosses(review);
}

void ChangeSummary::showConsequences(const Review &review)
{
    const QList<Chip> chips = chipsInRestartOrder(review, m_session.plan());
    m_restartOrder->setChips(chips);
    m_restartOrder->setVisible(!chips.isEmpty());
    m_restartLabel->setText(chips.isEmpty() ? restartRequirementText(review)
                                            : restartOrderText(review));
    m_restartLabel->setVisible(!m_restartLabel->text().isEmpty());
    const QStringList remarks = describeRemarks(review);
    m_remarks->setLines(remarks);
    m_consequencesHeading->setVisible(!m_restartLabel->isHidden() || !remarks.isEmpty());
}

void ChangeSummary::showLosses(const Review &review)
{
    QStringList losses;
    if (review.newRetentionDays > 0)
        losses.append(tr("Events older than %n days will be deleted every day. An undo does not "
                         "bring them back.",
                         nullptr, review.newRetentionDays));
    losses += {review.eventLossWarning, review.changedHomeWarning, review.timeZoneWarning};
    losses.removeAll(QString());
    m_lossLabel->setText(losses.join(u'\n'));
    m_closeEventPortsCheckBox->setChecked(m_session.plan().cluster.closesEventPorts);
    m_closeEventPortsCheckBox->setVisible(review.startsReceiver);
    m_lossBox->setVisible(!losses.isEmpty());
}

} // namespace das
