// Gives every test program, and the programs that it starts, a data folder in the build folder.
// Otherwise, jars that the developer has downloaded with DAS Setup would change the test results.
#include <QByteArray>
#include <QtGlobal>

static void useTestDataFolder()
{
    qputenv("XDG_DATA_HOME", DAS_TEST_DATA_HOME);
}
Q_CONSTRUCTOR_FUNCTION(useTestDataFolder)
