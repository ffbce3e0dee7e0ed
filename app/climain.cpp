#include "cli/cli.h"
#include "keyring/desktopkeyring.h"
#include "plan/secrets.h"
#include "support/languages.h"

#include <QCoreApplication>
#include <QLocale>

#include <malloc.h>
#include <unistd.h>

#include <csignal>
#include <iostream>

using namespace std::chrono_literals;

namespace {

/// Makes glibc keep freed memory, so that the buffers for one node's files are reused for the next.
void configureMallocToKeepMemory()
{
#ifdef __GLIBC__
    constexpr int kMebibyte = 1024 * 1024;
    mallopt(M_MMAP_THRESHOLD, 16 * kMebibyte);
    mallopt(M_TRIM_THRESHOLD, 32 * kMebibyte);
#endif
}

} // namespace

int main(int argc, char *argv[])
{
    configureMallocToKeepMemory();
    const QCoreApplication application(argc, argv);
    std::signal(SIGPIPE, SIG_IGN); // A closed pipe is then reported as an ordinary write error.
    das::useLanguage(das::bestSupportedLanguage(QLocale::system().uiLanguages()));
    // A locked keyring prompts the user, so wait longer if a user is likely to be at the terminal.
    das::DesktopKeyring keyring(isatty(STDIN_FILENO) != 0 ? 60s : 5s);
    const das::Secrets environment = das::secretsFromEnvironment();
    das::clearPasswordVariables();
    return das::runCli(QCoreApplication::arguments(),
                       {std::cin, std::cout, std::cerr, environment, &keyring});
}
