#include "keyring/desktopkeyring.h"
#include "look/desktoplook.h"
#include "page/planpage.h"
#include "plan/secrets.h"
#include "session/plansession.h"
#include "session/rememberedpasswords.h"
#include "session/startplan.h"
#include "steps/stepnames.h"
#include "support/text.h"
#include "window/planfiles.h"
#include "window/setupwizard.h"
#include "window/wizardwindow.h"
#include "wizardcommand.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QCursor>
#include <QDeadlineTimer>
#include <QDir>
#include <QEventLoop>
#include <QIcon>
#include <QTextStream>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace {

enum ExitCode : int { ExitDone = 0, ExitUsage = 2, ExitFailure = 3 };

constexpr QSize kScreenshotSize(1180, 800);

int complain(const QString &text, int exitCode)
{
    QTextStream(stderr) << text << Qt::endl;
    return exitCode;
}

int print(const QString &text)
{
    QTextStream(stdout) << text;
    return ExitDone;
}

void addArguments(QCommandLineParser &parser, const das::Command &command)
{
    for (const das::CommandOption &option : command.options) {
        if (option.isPositional())
            parser.addPositionalArgument(option.name, option.help, u'[' + option.name + u']');
        else
            parser.addOption({option.name.sliced(2), option.help, option.value});
    }
}

constexpr std::chrono::minutes kRingPatience(2); // that unlocking the keyring may take
constexpr int kPatience = 10000;                 // ms that a page may take to show everything

/// Waits until the page has worked out what it shows (a pack is read, changes are computed).
void settle(const das::SetupWizard &wizard)
{
    const das::PlanPage *page = wizard.page(wizard.currentStepId());
    const QDeadlineTimer deadline(kPatience);
    QTimer pulse; // the deadline is no event
    pulse.start(50);
    QApplication::processEvents(QEventLoop::AllEvents, 50);
    while (page->status().state == das::StepState::Running && !deadline.hasExpired())
        QApplication::processEvents(QEventLoop::WaitForMoreEvents);
    QApplication::processEvents();
}

/// A picture of every page, DIR/NN-ID.png.
int writeScreenshots(das::SetupWizard &wizard, const QString &folder)
{
    if (!QDir().mkpath(folder))
        return complain(das::Text::tr("Cannot create the folder %1.").arg(folder), ExitFailure);
    bool isNumber = false;
    const QStringList wanted = qEnvironmentVariable("DAS_SETUP_SIZE").split(u'x');
    const QSize size(wanted.value(0).toInt(&isNumber), wanted.value(1).toInt());
    wizard.resize(isNumber ? size : kScreenshotSize);
    qputenv("PATH", {}); // without Ansible nobody signs in to the nodes for a picture
    QCursor::setPos(kScreenshotSize.width() * 4, 0); // nothing is to look hovered
    QEventLoop opening;
    QObject::connect(&wizard, &das::SetupWizard::opened, &opening, &QEventLoop::quit);
    QTimer::singleShot(kPatience, &opening, &QEventLoop::quit);
    wizard.show();
    opening.exec();
    int number = 0;
    for (const QString &id : wizard.stepIds()) {
        wizard.goToStep(id);
        settle(wizard);
        const QString path =
            folder + u"/%1-%2.png"_s.arg(++number, 2, 10, QLatin1Char('0')).arg(id);
        if (!wizard.grab().save(path))
            return complain(das::Text::tr("Cannot write %1.").arg(path), ExitFailure);
    }
    return ExitDone;
}

} // namespace

int main(int argc, char *argv[])
{
    // das-setup reads them; a file manager that is opened from here has no use for them.
    das::clearPasswordVariables();
    const QApplication application(argc, argv);
    QApplication::setOrganizationName(u"das-setup"_s);
    QApplication::setApplicationName(u"das-setup-wizard"_s);
    QApplication::setApplicationDisplayName(u"DAS Setup"_s);
    QApplication::setApplicationVersion(QStringLiteral(DAS_SETUP_VERSION));
    QApplication::setDesktopFileName(u"das-setup-wizard"_s);
    das::applyDesktopLook();
    das::useChosenLanguage();

    const das::Command command = das::wizardCommand();
    QCommandLineParser parser;
    parser.setApplicationDescription(command.description);
    const QCommandLineOption help = parser.addHelpOption();
    const QCommandLineOption version = parser.addVersionOption();
    addArguments(parser, command);
    const QString page = u"page"_s;
    const QString screenshots = u"screenshots"_s;
    if (!parser.parse(QApplication::arguments()))
        return complain(parser.errorText(), ExitUsage);
    // process() ends the program without the destructor of the application.
    if (parser.isSet(help))
        return print(parser.helpText());
    if (parser.isSet(version))
        return print(QApplication::applicationName() + u' ' + QApplication::applicationVersion() +
                     u'\n');
    parser.process(application); // --help-all
    if (parser.isSet(page) && !das::stepIds().contains(parser.value(page)))
        return complain(das::Text::tr("Unknown page %1. Pages: %2.")
                            .arg(parser.value(page), das::stepIds().join(u", "_s)),
                        ExitUsage);

    Q_INIT_RESOURCE(appicon);
    das::DesktopKeyring ring(kRingPatience);
    das::PlanSession session;
    if (const QString plan = parser.positionalArguments().value(0); plan.isEmpty())
        session.start(das::newPlan());
    else if (const das::Result<> opened = session.open(plan); !opened)
        return complain(opened.error().text(), ExitUsage);
    session.checkLater(); // the window comes first
    const das::WizardWindow window(session);
    das::SetupWizard &wizard = window.wizard();
    if (parser.isSet(screenshots))
        return writeScreenshots(wizard, parser.value(screenshots));
    if (parser.isSet(page))
        wizard.goToStep(parser.value(page));
    QObject::connect(&wizard, &das::SetupWizard::opened, &wizard, [&] {
        // What takes long to draw, and what has a library of its own.
        QApplication::setWindowIcon(QIcon(u":/das/appicon/das-setup-wizard.svg"_s));
        das::RememberedPasswords::of(session).setRing(ring);
        if (!parser.isSet(page))
            wizard.showOpenedPlan();
        wizard.offerRecovery();
    });
    wizard.show();
    return QApplication::exec();
}
