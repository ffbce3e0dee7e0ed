// Writes the man pages and the shell completions of both programs. It runs during the build and is
// not installed. It loads no translation and reads no clock, so its output is reproducible.
//
// Usage: generate-docs TEMPLATE_FOLDER OUTPUT_FOLDER

#include "base/support/fileio.h"
#include "cli/operate/commands.h"
#include "docs/completions.h"
#include "docs/manpage.h"
#include "wizardcommand.h"

#include <QCoreApplication>
#include <QSaveFile>
#include <QTextStream>

namespace das {

namespace {

/// A file that is made by replacing the placeholders in a template.
struct FileFromTemplate {
    QString fileName;
    QString templateName;
    /// The text for each placeholder, by name. A template writes the placeholder as @NAME@.
    QMap<QString, QString> textByPlaceholder;
};

const PrintAndExitOption kHelpOption{u"--help"_s, u"-h"_s, u"Prints the help"_s};

Program commandLineProgram()
{
    Command command;
    command.name = u"das-setup"_s;
    return {.command = command,
            .printAndExitOptions = {kHelpOption, {u"--version"_s, {}, u"Prints the version"_s}},
            .subcommands = allCommands(),
            .subcommandPrintAndExitOptions = {kHelpOption}};
}

Program wizardProgram()
{
    return {
        .command = wizardCommand(),
        .printAndExitOptions = {kHelpOption,
                                {u"--help-all"_s, {}, u"Prints the help with the options of Qt"_s},
                                {u"--version"_s, u"-v"_s, u"Prints the version"_s}}};
}

FileFromTemplate commandLineManPage(const Program &program)
{
    return {u"das-setup.1"_s,
            u"das-setup.1.in"_s,
            {{u"OPTIONS"_s, manOptions(program)},
             {u"COMMANDS"_s, manSubcommands(program)},
             {u"ENVIRONMENT"_s, manDefinitionList(environmentVariableRows())},
             {u"EXIT_CODES"_s, manDefinitionList(exitCodeRows())},
             {u"FIRST_STEPS"_s, manDefinitionList(gettingStartedRows())}}};
}

FileFromTemplate wizardManPage(const Program &program)
{
    QList<HelpRow> wizardPageRows;
    for (const StepInfo &step : windowSteps())
        wizardPageRows.append({step.id, step.title()});
    return {u"das-setup-wizard.1"_s,
            u"das-setup-wizard.1.in"_s,
            {{u"SYNOPSIS"_s, manSynopsis(program)},
             {u"OPTIONS"_s, manOptions(program)},
             {u"PAGES"_s, manDefinitionList(wizardPageRows)},
             {u"EXAMPLES"_s, manExamples(program.command.examples)}}};
}

/// Returns the completion scripts of `program` for bash, zsh and fish. Each script has the file
/// name under which its shell looks for it.
QList<FileFromTemplate> completionScripts(const Program &program)
{
    const QString name = program.command.name;
    const auto textByPlaceholder = [&](const QString &completionCode) {
        return QMap<QString, QString>{{u"PROGRAM"_s, name},
                                      {u"PREFIX"_s, shellFunctionPrefix(program)},
                                      {u"RULES"_s, completionCode}};
    };
    return {{name, u"completion.bash.in"_s, textByPlaceholder(bashCompletionCode(program))},
            {u'_' + name, u"completion.zsh.in"_s, textByPlaceholder(zshCompletionCode(program))},
            {name + u".fish"_s, u"completion.fish.in"_s,
             textByPlaceholder(fishCompletionCode(program))}};
}

Result<> writeDocument(const FileFromTemplate &document, const QString &templateFolder,
                       const QString &outputFolder)
{
    const Result<QByteArray> templateBytes =
        readFile(templateFolder + u'/' + document.templateName);
    if (!templateBytes)
        return std::unexpected(templateBytes.error());
    QString content = QString::fromUtf8(*templateBytes);
    for (const auto &[name, text] : document.textByPlaceholder.asKeyValueRange()) {
        // Drop the text's final line break, because the template has one after the placeholder.
        content.replace(u'@' + name + u'@', text.endsWith(u'\n') ? text.chopped(1) : text);
    }
    QSaveFile file(outputFolder + u'/' + document.fileName);
    if (!file.open(QIODevice::WriteOnly) || file.write(content.toUtf8()) < 0 || !file.commit())
        return fail(file.errorString(), file.fileName());
    return {};
}

Result<> writeDocuments(const QStringList &commandLineArguments)
{
    if (commandLineArguments.size() != 3)
        return fail(u"Usage: generate-docs TEMPLATE_FOLDER OUTPUT_FOLDER"_s);
    const Program cliProgram = commandLineProgram();
    const Program wizard = wizardProgram();
    const QList<FileFromTemplate> manPages{commandLineManPage(cliProgram), wizardManPage(wizard)};
    for (const FileFromTemplate &document :
         manPages + completionScripts(cliProgram) + completionScripts(wizard)) {
        if (Result<> writeResult =
                writeDocument(document, commandLineArguments[1], commandLineArguments[2]);
            !writeResult)
            return writeResult;
    }
    return {};
}

} // namespace

} // namespace das

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const das::Result<> writeResult = das::writeDocuments(QCoreApplication::arguments());
    if (!writeResult)
        QTextStream(stderr) << writeResult.error().text() << Qt::endl;
    return writeResult ? EXIT_SUCCESS : EXIT_FAILURE;
}
