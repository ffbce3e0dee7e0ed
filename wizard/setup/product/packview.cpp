#include "setup/product/packview.h"

#include "base/profile/profilecatalog.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/planissuelist.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/stateicon.h"

#include <QBoxLayout>
#include <QFileInfo>
#include <QLabel>

namespace das {

PackView::PackView()
    : m_icon(new StateIcon),
      m_label(new QLabel),
      m_issues(new CheckList(u"packIssues"_s, tr("Issues"), CheckList::Appearance::Wide))
{
    m_label->setObjectName(u"packStatus"_s);
    m_label->setTextFormat(Qt::PlainText);
    auto *column = newLayout<QVBoxLayout>(this);
    column->setContentsMargins(0, Grid(this).lines(3.0 / 5), 0, 0);
    auto *statusLine = newLayout<QHBoxLayout>();
    statusLine->addWidget(m_icon, 0, Qt::AlignTop);
    statusLine->addWidget(m_label, 1);
    column->addLayout(statusLine);
    column->addWidget(m_issues);
    clear();
}

void PackView::clear()
{
    display({}, {}, {});
}

void PackView::showReadingPackMessage(const QString &path)
{
    display(u"running"_s, tr("Reading %1").arg(QFileInfo(path).fileName()), {});
}

void PackView::showInspection(const PackInspection &inspection, const QString &planProductId,
                              const QList<Issue> &packIssues)
{
    if (const ProductProfile *profile = inspection.profile) {
        QList<CheckRow> rows;
        if (planProductId != profile->id)
            rows.append(versionMismatchRow(*profile, planProductId));
        for (const Issue &issue : packIssues) {
            rows.append(checkRowForIssue(issue, {}, *m_issues));
            rows.last().id += QString::number(rows.size());
        }
        display(u"ok"_s, productNameWithoutVersion(*profile) + u' ' + productVersion(*profile),
                rows);
        setAccessibleName(tr("%1 detected").arg(profile->title));
    } else {
        display({}, {}, {unrecognisedPackRow(inspection)});
        setAccessibleName(inspection.problem.message);
    }
    announce(*this, accessibleName());
}

void PackView::display(const QString &iconName, const QString &status, const QList<CheckRow> &rows)
{
    m_icon->setIcon(iconName);
    m_icon->setHidden(status.isEmpty());
    m_label->setText(status);
    m_label->setHidden(status.isEmpty());
    m_issues->setRows(rows);
    m_issues->setHidden(rows.isEmpty());
}

CheckRow PackView::unrecognisedPackRow(const PackInspection &inspection)
{
    // All versions are links, because a button would seem to recommend the first one.
    QList<CheckAction> versions;
    for (const QString &id : inspection.candidateProductIds)
        versions.append({profileById(id)->title, u"choose-"_s + id,
                         [this, id] { emit productChosen(id); }, true});
    return checkRowForIssue(inspection.problem, versions, *m_issues);
}

CheckRow PackView::versionMismatchRow(const ProductProfile &packProfile,
                                      const QString &planProductId)
{
    const ProductProfile *planProfile = profileById(planProductId);
    return {
        u"versionMismatch"_s,
        State::Error,
        tr("The plan is for %1, but the pack is %2")
            .arg(planProfile != nullptr ? planProfile->title : planProductId, packProfile.title),
        tr("Choose another pack, or change the version in the plan."),
        {{tr("&Use %1").arg(packProfile.title), u"useProductButton"_s,
          [this, id = packProfile.id] { emit productChosen(id); }}}};
}

} // namespace das
