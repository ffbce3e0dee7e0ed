#include "cli/setup/commands.h"

#include "base/profile/profilecatalog.h"
#include "base/support/text.h"

#include <QJsonObject>

namespace das {

namespace {

void runProducts(CommandContext &context)
{
    const Result<QList<ProductProfile>> profiles = loadProfiles();
    if (!profiles)
        return context.reportError(context.hasFlag(u"--check"_s) ? ExitIssuesFound : ExitFailure,
                                   profiles.error());
    for (const ProductProfile &profile : *profiles)
        context.printListItem(profile.id + u'\t' + profile.title,
                              {{u"id"_s, profile.id}, {u"title"_s, profile.title}});
    context.printJsonItems();
}

} // namespace

QStringList productIds()
{
    QStringList ids;
    for (const ProductProfile &profile : builtInProfiles())
        ids.append(profile.id);
    return ids;
}

Command productsCommand()
{
    return {u"products"_s,
            Text::tr("Lists the supported products"),
            Text::tr("Prints the id for the plan file, and the title."),
            {u"das-setup products"_s},
            {{u"--check"_s, OptionKind::Flag, Text::tr("Checks the product profiles for mistakes")},
             jsonOption(u"id, title"_s)},
            runProducts};
}

} // namespace das
