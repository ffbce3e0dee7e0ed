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

/// What the files of one node took serves those of the next, instead of going back to the system.
void keepFreedMemory()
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
    keepFreedMemory();
    const QCoreApplication application(argc, argv);
    std::signal(SIGPIPE, SIG_IGN); // a reader that went away is told as a full disk is
    das::useLanguage(das::languageFor(QLocale::system().uiLanguages()));
    // A locked ring asks its owner, who sits there only if there is a terminal.
    das::DesktopKeyring ring(isatty(STDIN_FILENO) != 0 ? 60s : 5s);
    const das::Secrets environment = das::secretsFromEnvironment();
    das::clearPasswordVariables();
    return das::runCli(QCoreApplication::arguments(),
                       {std::cin, std::cout, std::cerr, environment, &ring});
}
