#include "verify/clusteraccess.h"

#include "export/clientsteps.h"
#include "runbook/commandblock.h"
#include "session/plansession.h"
#include "support/text.h"
#include "widgets/controls.h"
#include "widgets/secondarylabel.h"
#include "widgets/wrappingrow.h"

#include <QDesktopServices>
#include <QPushButton>
#include <QUrl>
#include <QVBoxLayout>

namespace das {

QWidget *newClusterAccess(const PlanSession &session)
{
    auto *access = new QWidget;
    access->setObjectName(u"clusterAccess"_s);
    auto *column = newLayout<QVBoxLayout>(access);
    auto *row = new WrappingRow(1.0 / 2);
    column->addLayout(row);
    const auto addPage = [&](const QString &text, const QString &name, auto urlOf) {
        QPushButton *button = newButton(text, name);
        QObject::connect(button, &QPushButton::clicked, access, [&session, urlOf] {
            QDesktopServices::openUrl(QUrl(urlOf(*session.profile(), session.plan())));
        });
        row->addWidget(button);
    };
    addPage(Text::tr("Open dashboard"), u"openDashboardButton"_s, dashboardUrl);
    addPage(Text::tr("Open console"), u"openConsoleButton"_s, consoleUrl);
    QPushButton *copy =
        newButton(Text::tr("Copy settings for publishers"), u"copyPublishersButton"_s, u"copy"_s);
    QObject::connect(copy, &QPushButton::clicked, access, [&session, copy] {
        QStringList parts;
        for (const RunbookStep &step : clientSteps(*session.profile(), session.plan()))
            parts += {step.title, step.note, step.text};
        copyAndSay(parts.join(u"\n\n"_s), copy);
    });
    row->addWidget(copy);
    row->addStretch();
    column->addWidget(new SecondaryLabel(Text::tr(
        "Sign in as the AdminUser of user-mgt.xml: originally admin, with the password admin.")));
    return access;
}

} // namespace das
