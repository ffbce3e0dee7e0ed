// Every program with a test of operate/ contains this file. It words the remedies for a running
// cluster as the command line does, until a test creates the whole window.
#include "cli/operate/clusterremedies.h"

#include <QCoreApplication>

namespace das::test {

static void useClusterRemediesOfCommandLine()
{
    remedyWording<ClusterRemedy> = wordClusterRemedyForCommandLine;
}
Q_COREAPP_STARTUP_FUNCTION(useClusterRemediesOfCommandLine)

} // namespace das::test
