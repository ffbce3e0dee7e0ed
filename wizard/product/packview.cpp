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

void PackView::showReading(const QString &path)
{
    clear();
    addLine(u"running"_s, tr("Reading %1").arg(QFileInfo(path).fileName()));
}

void PackView::showInspection(const PackInspection &inspection, const QString &plannedProduct,
                              const QList<Issue> &notices)
{
    clear();
    const ProductProfile *profile = inspection.profile;
    if (profile == nullptr) {
        addProblemPanel(inspection);
        setAccessibleName(inspection.problem.message);
    } else {
        if (plannedProduct != profile->id)
            addVersionMismatchPanel(*profile, plannedProduct);
        addLine(u"ok"_s, productName(*profile) + u' ' + productVersion(*profile))
            ->setObjectName(u"recognisedTitle"_s);
        for (const Issue &notice : notices)
            m_layout->addWidget(new IssuePanel(notice));
        setAccessibleName(tr("%1 detected").arg(profile->title));
    }
    announce(*this, accessibleName());
}

void PackView::clear()
{
    if (m_content != nullptr) {
        m_content->hide();
        m_content->deleteLater(); // The content may contain the button that is handling a click.
    }
    m_content = new QWidget;
    m_layout = newLayout<QVBoxLayout>(m_content);
    layout()->addWidget(m_content);
}

void PackView::addProblemPanel(const PackInspection &inspection)
{
    m_layout->addWidget(new IssuePanel(inspection.problem));
    for (const QString &id : inspection.candidates) {
        QPushButton *choice = newButton(profileById(id)->title, u"choose-"_s + id);
        connect(
            choice, &QPushButton::clicked, this, [this, id] { emit productChosen(id); },
            Qt::QueuedConnection);
        m_layout->addWidget(choice, 0, Qt::AlignLeft);
    }
}

void PackView::addVersionMismatchPanel(const ProductProfile &pack, const QString &plannedProduct)
{
    const ProductProfile *plannedProfile = profileById(plannedProduct);
    auto *notice = new IssuePanel(
        {.id = {},
         .message = tr("The plan is for %1, but the pack is %2")
                        .arg(plannedProfile != nullptr ? plannedProfile->title : plannedProduct,
                             pack.title),
         .detail = tr("Choose another pack, or change the version in the plan."),
         .fix = {tr("&Use %1").arg(pack.title),
                 [id = pack.id](ClusterPlan &plan) { plan.product = id; }}});
    notice->fixButton()->setObjectName(u"useProductButton"_s);
    connect(
        notice->fixButton(), &QPushButton::clicked, this,
        [this, id = pack.id] { emit productChosen(id); }, Qt::QueuedConnection);
    m_layout->addWidget(notice);
}

QLabel *PackView::addLine(const QString &iconName, const QString &text)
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
