#include "product/packview.h"

#include "profile/profilecatalog.h"
#include "widgets/controls.h"
#include "widgets/issuepanel.h"
#include "widgets/screenreader.h"
#include "widgets/stateicon.h"

#include <QFileInfo>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace das {

PackView::PackView(QWidget *parent) : QWidget(parent)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, Grid(this).lines(3.0 / 5), 0, 0);
    clear();
}

void PackView::showReadingPackMessage(const QString &path)
{
    clear();
    addLabelWithIcon(u"running"_s, tr("Reading %1").arg(QFileInfo(path).fileName()));
}

void PackView::showInspection(const PackInspection &inspection, const QString &planProductId,
                              const QList<Issue> &packIssues)
{
    clear();
    const ProductProfile *profile = inspection.profile;
    if (profile == nullptr) {
        addUnrecognisedPackPanel(inspection);
        setAccessibleName(inspection.problem.message);
    } else {
        if (planProductId != profile->id)
            addVersionMismatchPanel(*profile, planProductId);
        addLabelWithIcon(u"ok"_s,
                         productNameWithoutVersion(*profile) + u' ' + productVersion(*profile))
            ->setObjectName(u"recognisedTitle"_s);
        for (const Issue &packIssue : packIssues)
            m_layout->addWidget(new IssuePanel(packIssue));
        setAccessibleName(tr("%1 detected").arg(profile->title));
    }
    announce(*this, accessibleName());
}

void PackView::clear()
{
    if (m_content != nullptr) {
        m_content->hide();
        // Use deleteLater(), because this code may run in the click handler of a button that is
        // inside m_content.
        m_content->deleteLater();
    }
    m_content = new QWidget;
    m_layout = newLayout<QVBoxLayout>(m_content);
    layout()->addWidget(m_content);
}

void PackView::addUnrecognisedPackPanel(const PackInspection &inspection)
{
    m_layout->addWidget(new IssuePanel(inspection.problem));
    for (const QString &id : inspection.candidateProductIds) {
        QPushButton *productButton = newButton(profileById(id)->title, u"choose-"_s + id);
        connect(
            productButton, &QPushButton::clicked, this, [this, id] { emit productChosen(id); },
            Qt::QueuedConnection);
        m_layout->addWidget(productButton, 0, Qt::AlignLeft);
    }
}

void PackView::addVersionMismatchPanel(const ProductProfile &packProfile,
                                       const QString &planProductId)
{
    const ProductProfile *planProfile = profileById(planProductId);
    auto *versionMismatchPanel = new IssuePanel(
        {.id = {},
         .message = tr("The plan is for %1, but the pack is %2")
                        .arg(planProfile != nullptr ? planProfile->title : planProductId,
                             packProfile.title),
         .detail = tr("Choose another pack, or change the version in the plan."),
         .fix = {tr("&Use %1").arg(packProfile.title),
                 [id = packProfile.id](ClusterPlan &plan) { plan.product = id; }}});
    versionMismatchPanel->fixButton()->setObjectName(u"useProductButton"_s);
    connect(
        versionMismatchPanel->fixButton(), &QPushButton::clicked, this,
        [this, id = packProfile.id] { emit productChosen(id); }, Qt::QueuedConnection);
    m_layout->addWidget(versionMismatchPanel);
}

QLabel *PackView::addLabelWithIcon(const QString &iconName, const QString &text)
{
    auto *label = new QLabel(text);
    label->setTextFormat(Qt::PlainText);
    auto *row = newLayout<QHBoxLayout>();
    row->addWidget(new StateIcon(iconName), 0, Qt::AlignTop);
    row->addWidget(label);
    row->addStretch();
    m_layout->addLayout(row);
    return label;
}

} // namespace das
