#include "cli/commands.h"

#include "bundle/nodescript.h"
#include "profile/profilecatalog.h"
#include "support/text.h"

#include <ostream>

namespace das {

namespace {

void printSnapshotScript(CommandContext &context)
{
    context.streams.out << snapshotScript(builtInProfiles()).toStdString();
}

} // namespace

Command snapshotCommand()
{
    return {u"snapshot-script"_s,
            Text::tr("Prints a script that takes a snapshot on a node"),
            Text::tr("A snapshot contains the configuration without passwords. `das-setup import` "
                     "reads it."),
            {u"das-setup snapshot-script > snapshot.sh"_s},
            {},
            printSnapshotScript};
}

} // namespace das
