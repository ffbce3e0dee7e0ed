#include "base/plan/secrets.h"
#include "base/support/text.h"
#include "frame/look/desktoplook.h"
#include "frame/page/planpage.h"
#include "frame/session/connectiontests.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/plansession.h"
#include "frame/session/recentplans.h"
#include "frame/session/rememberedpasswords.h"
#include "frame/session/sandboxrun.h"
#include "frame/session/startplan.h"
#include "frame/session/windowlog.h"
#include "frame/widgets/applogo.h"
#include "frame/window/planfiles.h"
#include "frame/window/setupwizard.h"
#include "frame/window/wizardwindow.h"
#include "keyring/desktopkeyring.h"
#include "operate/window/operations.h"
#include "setup/window/setuppages.h"
#include "wizardcommand.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QCursor>
#include <QDeadlineTimer>
#include <QDir>
#include <QEventLoop>
#include <QTextStream>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace {

enum ExitCode : int { ExitDone = 0, ExitUsage = 2, ExitFailure = 3 };

constexpr QSize kScreenshotSize(1180, 800);

int printError(const QString &text, int exitCode)
{
    QTextStream(stderr) << text << Qt::endl;
    return exitCode;
}

int print(const QString &text)
{
    QTextStream(stdout) << text;
    return ExitDone;
}

void addCommandLineOptions(QCommandLineParser &parser, const das::Command &command)
{
    for (const das::CommandOption &option : command.options) {
        if (option.isPositional())
            parser.addPositionalArgument(option.name, option.help, u'[' + option.name + u']');
        else
            parser.addOption({option.name.sliced(2), option.help, option.value});
    }
}

/// The time that the user has to unlock the keyring.
constexpr std::chrono::minutes kKeyringTimeout(2);
/// The longest wait for the window or a page to finish loading before a screenshot is taken.
constexpr int kScreenshotWaitTimeoutMs = 10000;

/// Waits until the current page has finished its background work, or until the timeout expires.
void waitUntilPageIsLoaded(const das::SetupWizard &wizard)
{
    const das::PlanPage *page = wizard.page(wizard.currentStepId());
    const QDeadlineTimer deadline(kScreenshotWaitTimeoutMs);
    QTimer deadlinePollTimer; // Wakes the event loop regularly, so that the deadline is checked.
    deadlinePollTimer.start(50);
    QApplication::processEvents(QEventLoop::AllEvents, 50);
    while (page->status().state == das::State::Running && !deadline.hasExpired())
        QApplication::processEvents(QEventLoop::WaitForMoreEvents);
    QApplication::processEvents();
}

void showPage(das::SetupWizard &wizard, const QString &id)
{
    if (id == das::kStartPageId)
        wizard.showStartPage();
    else
        wizard.goToStep(id);
}

/// Saves a screenshot of every page as NN-ID.png in `folder`. Returns the program's exit code.
int writeScreenshots(das::SetupWizard &wizard, const QString &folder)
{
    if (!QDir().mkpath(folder))
        return printError(das::Text::tr("Cannot create the folder %1.").arg(folder), ExitFailure);
    bool isNumber = false;
    const QStringList widthAndHeight = qEnvironmentVariable("DAS_SETUP_SIZE").split(u'x');
    const QSize size(widthAndHeight.value(0).toInt(&isNumber), widthAndHeight.value(1).toInt());
    wizard.resize(isNumber ? size : kScreenshotSize);
    // Clear PATH so that the wizard cannot find ssh. Otherwise, a page could open SSH
    // connections to the nodes while the screenshots are taken.
    qputenv("PATH", {});
    // Move the mouse pointer off the window, so that the screenshots show no hover effects.
    QCursor::setPos(kScreenshotSize.width() * 4, 0);
    QEventLoop waitForWindowLoop;
    QObject::connect(&wizard, &das::SetupWizard::opened, &waitForWindowLoop, &QEventLoop::quit);
    QTimer::singleShot(kScreenshotWaitTimeoutMs, &waitForWindowLoop, &QEventLoop::quit);
    wizard.show();
    waitForWindowLoop.exec();
    int screenshotNumber = 0;
    for (const QString &id : das::windowPageIds()) {
        showPage(wizard, id);
        waitUntilPageIsLoaded(wizard);
        const QString path =
            folder + u"/%1-%2.png"_s.arg(screenshotNumber++, 2, 10, QLatin1Char('0')).arg(id);
        if (!wizard.grab().save(path))
            return printError(das::Text::tr("Cannot write %1.").arg(path), ExitFailure);
    }
    return ExitDone;
}

void startLog(bool isVerbose)
{
    if (isVerbose)
        das::printLog();
    if (const das::Result<> kept = das::keepLogIn(das::windowLogFolder()); !kept)
        qCWarning(das::lcWindow).noquote() << "No log is kept:" << kept.error().text();
    qCInfo(das::lcWindow).noquote()
        << das::describeProgramForLog(QStringLiteral("das-setup-wizard " DAS_SETUP_VERSION));
}

} // namespace

int main(int argc, char *argv[])
{
    // Remove passwords from the environment, so that child processes cannot inherit them. The
    // wizard does not use them; only the command line program das-setup does.
    das::clearPasswordVariables();
    // A QApplication aborts without a display, which the help and the version do not need.
    if (argc == 2 && QByteArrayList{"--help", "-h", "--version", "-v"}.contains(argv[1]))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    QApplication::setOrganizationName(u"das-setup"_s);
    QApplication::setApplicationName(u"das-setup-wizard"_s);
    QApplication::setApplicationDisplayName(u"DAS Setup"_s);
    QApplication::setApplicationVersion(QStringLiteral(DAS_SETUP_VERSION));
    QApplication::setDesktopFileName(u"das-setup-wizard"_s);
    das::applyStyleAndPalette();
    das::applySavedLanguage();

    const das::Command command = das::wizardCommand();
    QCommandLineParser parser;
    parser.setApplicationDescription(command.description);
    const QCommandLineOption helpOption = parser.addHelpOption();
    const QCommandLineOption versionOption = parser.addVersionOption();
    addCommandLineOptions(parser, command);
    const QString pageOptionName = u"page"_s;
    const QString screenshotsOptionName = u"screenshots"_s;
    if (!parser.parse(QApplication::arguments()))
        return printError(parser.errorText(), ExitUsage);
    // Handle --help and --version here, because QCommandLineParser::process() would call exit() and
    // skip the destructor of QApplication.
    if (parser.isSet(helpOption))
        return print(parser.helpText());
    if (parser.isSet(versionOption))
        return print(QApplication::applicationName() + u' ' + QApplication::applicationVersion() +
                     u'\n');
    parser.process(application); // Handles --help-all.
    if (parser.isSet(pageOptionName) &&
        !das::windowPageIds().contains(parser.value(pageOptionName)))
        return printError(
            das::Text::tr("Unknown page %1. Pages: %2.")
                .arg(parser.value(pageOptionName), das::windowPageIds().join(u", "_s)),
            ExitUsage);

    startLog(parser.isSet(u"verbose"_s));
    das::DesktopKeyring keyring(kKeyringTimeout);
    das::PlanSession session;
    if (const QString plan = parser.positionalArguments().value(0); plan.isEmpty())
        session.start(das::createDefaultPlan());
    else if (const das::Result<> openResult = session.open(plan); !openResult)
        return printError(openResult.error().text(), ExitUsage);
    session.deferValidation(); // Show the window first, and validate the plan afterwards.
    das::Operations operations(session);
    const das::WizardWindow window(session, operations.addedTo(das::setupContents()));
    das::SetupWizard &wizard = window.wizard();
    das::SandboxRun &sandbox = session.sandbox();
    if (const QString folder = parser.value(u"sandbox"_s); !folder.isEmpty())
        sandbox.start(folder);
    if (parser.isSet(screenshotsOptionName)) {
        session.connectionTests().disableAutomaticTests();
        while (sandbox.state() == das::SandboxRun::State::Starting)
            QApplication::processEvents(QEventLoop::WaitForMoreEvents);
        return writeScreenshots(wizard, parser.value(screenshotsOptionName));
    }
    const bool hasPlanFile = !session.filePath().isEmpty();
    if (hasPlanFile)
        das::addRecentPlan(session.filePath());
    if (parser.isSet(pageOptionName))
        showPage(wizard, parser.value(pageOptionName));
    else if (!hasPlanFile)
        wizard.showStartPage();
    QObject::connect(&wizard, &das::SetupWizard::opened, &wizard, [&] {
        // Rendering the icon and loading the keyring library are slow, so do both only after the
        // window has appeared.
        QApplication::setWindowIcon(das::applicationIcon());
        session.rememberedPasswords().setKeyring(keyring);
        session.generatedPasswords().setKeyring(keyring);
        if (hasPlanFile && !parser.isSet(pageOptionName))
            wizard.showOpenedPlan();
        wizard.offerRecovery();
    });
    wizard.show();
    return QApplication::exec();
}
