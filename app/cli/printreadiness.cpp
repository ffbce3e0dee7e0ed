#include "cli/printreadiness.h"

#include "services/assessreadiness.h"
#include "support/shellquote.h"
#include "support/text.h"

namespace das {

namespace {

QString remedyForAction(ReadinessRow::Action action, const CommandContext &context)
{
    QString arguments = shellQuoted(context.planFile());
    if (const QString secrets = context.text(u"--secrets"_s); !secrets.isEmpty())
        arguments += u" --secrets "_s + shellQuoted(secrets);
    const QString testCommand = u"das-setup test "_s + arguments;
    switch (action) {
    case ReadinessRow::Action::Test:
        return Text::tr("To test the connections, run: %1").arg(testCommand);
    case ReadinessRow::Action::CorrectPassword:
        return Text::tr("Correct the user or the password, and repeat this command after: %1")
            .arg(testCommand);
    case ReadinessRow::Action::DeployPassword:
        return Text::tr("To give the nodes the tested password, repeat this command with it in "
                        "--secrets or in the environment.");
    case ReadinessRow::Action::CreateDatabases:
        return Text::tr("To create them, run: %1")
            .arg(u"das-setup databases %1 --create --tables"_s.arg(arguments));
    case ReadinessRow::Action::AddJars:
        return Text::tr(
            "Add these jars to the plan, and repeat this command. Otherwise, each node's "
            "administrator must add them, as START-HERE.txt describes.");
    case ReadinessRow::Action::CheckHosts:
        return Text::tr("Each node's administrator checks the host, as START-HERE.txt describes.");
    case ReadinessRow::Action::None:
        break;
    }
    return {};
}

} // namespace

Readiness rememberedReadiness(const DeploymentInput &input, const PackInspectionResults &packs)
{
    const ProbeInput probeInput{input.plan, input.profile, input.secrets};
    return assessReadiness(probeInput, packs, rememberedTestResults(probeInput));
}

void printOpenRows(const Readiness &readiness, const CommandContext &context)
{
    constexpr qsizetype kStateWidth = 13;
    const QList<ReadinessRow> rows = readiness.openRows();
    if (rows.isEmpty())
        return;
    context.printMessage({});
    context.printMessage(Text::tr("Will the nodes start?"));
    for (qsizetype i = 0; i < rows.size(); ++i) {
        const ReadinessRow &row = rows[i];
        context.printMessage(row.stateKeyword().leftJustified(kStateWidth) + row.title() + u": "_s +
                             row.description());
        if (i + 1 == rows.size() || rows[i + 1].action() != row.action())
            context.printMessage(QString(kStateWidth, u' ') +
                                 remedyForAction(row.action(), context));
    }
}

} // namespace das
