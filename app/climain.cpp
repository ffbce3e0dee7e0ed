#include "base/plan/secrets.h"
#include "base/support/languages.h"
#include "cli/operate/commands.h"
#include "keyring/desktopkeyring.h"

#include <QCoreApplication>
#include <QLocale>

#include <unistd.h>

#include <csignal>
#include <iostream>

using namespace std::chrono_literals;

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    std::signal(SIGPIPE, SIG_IGN); // Report a closed pipe as a write error instead of dying.
    das::useLanguage(das::bestSupportedLanguage(QLocale::system().uiLanguages()));
    // Unlocking the keyring needs user input, so use a longer timeout when run from a terminal.
    das::DesktopKeyring keyring(isatty(STDIN_FILENO) != 0 ? 60s : 5s);
    const das::Secrets environment = das::secretsFromEnvironment();
    das::clearPasswordVariables();
    return das::runCli(das::allCommands(), QCoreApplication::arguments(),
                       {std::cin, std::cout, std::cerr, environment, &keyring,
                        das::terminalOf(STDOUT_FILENO), das::terminalOf(STDERR_FILENO)});
}
