#include "setup/deploy/networkpanel.h"

#include "frame/look/colours.h"
#include "frame/page/planpage.h"
#include "frame/steps/servicestatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/pagebody.h"
#include "setup/deploy/causelist.h"
#include "setup/drawing/networkcards.h"
#include "setup/topology/hostfailures.h"
#include "setup/topology/protection.h"

#include <QBoxLayout>
#include <QLabel>

namespace das {

namespace {

QString onTwoLines(const QString &first, const QString &second)
{
    return second.isEmpty() ? first : first + QChar(QChar::LineSeparator) + second;
}

QString spokenTextOfRows(const QList<CheckRow> &rows)
{
    QStringList texts;
    for (const CheckRow &row : rows)
        texts.append(spokenText(row));
    return texts.join(u' ');
}

} // namespace

NetworkPanel::NetworkPanel(PlanSession &session, PlanPage &page)
    : m_session(session),
      m_page(page),
      m_failures(new CauseList),
      m_protection(new CauseList)
{
    setObjectName(u"networkPanel"_s);
    const int inset = Grid(this).lines(4.0 / 9);
    auto *body = new PageBody;
    body->contentLayout()->setSpacing(inset / 2);
    const auto addList = [body, inset](CauseList *list, const QString &objectName,
                                       const QString &title) {
        QLabel *heading = newHeading(title, 1.15);
        heading->setContentsMargins(inset, inset, inset, 0);
        heading->setWordWrap(true);
        list->setObjectName(objectName);
        list->setAccessibleName(title);
        body->contentLayout()->addWidget(heading);
        body->contentLayout()->addWidget(list);
    };
    addList(m_failures, u"hostFailures"_s, tr("If one host fails"));
    addList(m_protection, u"protection"_s, tr("Protection"));
    body->contentLayout()->addStretch();
    auto *column = newLayout<QVBoxLayout>(this);
    column->setContentsMargins(QMargins() + inset);
    column->addWidget(body);
}

void NetworkPanel::refresh()
{
    const ClusterPlan &plan = m_session.plan();
    const ProductProfile *profile = m_session.profile();
    if (profile == nullptr)
        return;
    QList<CheckRow> failures;
    for (const HostFailure &failure : describeHostFailures(*profile, plan)) {
        CheckRow row{.id = u"hostFailure%1"_s.arg(failures.size()),
                     .state = failure.state,
                     .title = onTwoLines(failure.subject, failure.effect)};
        if (!failure.where.isEmpty())
            row.actions = {
                {.text = failure.subject,
                 .objectName = row.id + u"Link"_s,
                 .trigger = [this,
                             where = failure.where] { emit m_page.goToFieldRequested(where); },
                 .isLink = true}};
        failures.append(row);
    }
    QList<CheckRow> protection;
    for (const ProtectionRow &row : describeProtection(
             plan, testedConnections(*profile, plan, drawingStateOfSession(m_session)),
             m_session.packs().keystore, QDateTime::currentDateTime()))
        protection.append(rowOfProtection(row, u"protection%1"_s.arg(protection.size())));
    m_failures->setRows(failures);
    m_failures->setAccessibleDescription(spokenTextOfRows(failures));
    m_protection->setRows(protection);
    m_protection->setAccessibleDescription(spokenTextOfRows(protection));
}

CheckRow NetworkPanel::rowOfProtection(const ProtectionRow &protection, const QString &id)
{
    const Fix &fix = protection.fix;
    if (fix.label.isEmpty())
        return {.id = id,
                .state = protection.state,
                .title = onTwoLines(protection.title, protection.detail)};
    const auto improve = [this, fix, where = protection.where] {
        if (fix.apply)
            m_session.update(fix.label, fix.apply);
        emit m_page.goToFieldRequested(where);
    };
    return {
        .id = id,
        .state = protection.state,
        .title = onTwoLines(protection.title, fix.label),
        .detail = protection.detail,
        .actions = {
            {.text = fix.label, .objectName = id + u"Link"_s, .trigger = improve, .isLink = true}}};
}

void NetworkPanel::paintEvent(QPaintEvent * /*event*/)
{
    fillBox(*this, panelColour(palette()));
}

} // namespace das
