// Gives each test program, and the programs that it starts, an empty data folder in the build
// folder. Otherwise, the jars that the developer has downloaded with DAS Setup, and the deployments
// that other tests have recorded, would change the test results.
#include <QByteArray>
#include <QtGlobal>

#include <cerrno>
#include <filesystem>

static void useTestDataFolder()
{
    const auto folder = std::filesystem::path(DAS_TEST_DATA_HOME) / program_invocation_short_name;
    // A process without privileges may be unable to remove the folder.
    std::error_code ignoredError;
    std::filesystem::remove_all(folder, ignoredError);
    qputenv("XDG_DATA_HOME", folder.c_str());
}
Q_CONSTRUCTOR_FUNCTION(useTestDataFolder)
