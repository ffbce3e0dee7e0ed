#include "base/document/shelledit.h"

#include "base/document/shellwords.h"
#include "base/document/textlines.h"
#include "base/plan/clusterplan.h"
#include "base/support/text.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>
#include <optional>

namespace das {

namespace {

/// The Java main class of the WSO2 server. The java command in the start script is recognized by
/// this class name (facts: launcher, flags).
constexpr auto kServerMainClassName = "org.wso2.carbon.bootstrap.Bootstrap"_L1;

/// The position and the current value of a variable or Java option in a script.
struct ShellSetting {
    TextSpan valueSpan;
    ShellWord value;
    /// True if `valueSpan` covers all of "-Dname=value" instead of only the value. This happens if
    /// the whole option is quoted.
    bool spanIncludesOptionName = false;
};

std::unexpected<Error> duplicateSettingError(const SourceText &source, const QString &name,
                                             const QList<qsizetype> &offsets)
{
    return fail(Text::tr("duplicate %1 on lines %2; keep one of them")
                    .arg(name, formatLineNumbers(source, offsets)),
                source.file(), source.lineAt(offsets.first()));
}

/// Returns true if the line at `begin` continues a previous line that ends with a backslash.
bool continuesPreviousLine(QStringView text, qsizetype begin)
{
    if (begin < 2)
        return false;
    const qsizetype previousLineBegin = lineBegin(text, begin - 1);
    if (text.sliced(previousLineBegin).trimmed().startsWith(u'#'))
        return false;
    qsizetype backslashCount = 0;
    while (begin - 2 - backslashCount >= previousLineBegin &&
           text[begin - 2 - backslashCount] == u'\\')
        ++backslashCount;
    return backslashCount % 2 == 1;
}

/// Parses the line at `begin` as an assignment to the variable `name`. Returns nullopt unless the
/// line consists of that assignment and an optional comment.
std::optional<ShellSetting> parseAssignmentAt(QStringView text, qsizetype begin, QStringView name,
                                              bool allowsExportPrefix)
{
    qsizetype offset = begin;
    if (allowsExportPrefix && text.sliced(offset).startsWith("export "_L1))
        offset += 7;
    if (!text.sliced(offset).startsWith(name) || continuesPreviousLine(text, begin))
        return std::nullopt;
    offset += name.size();
    if (offset >= text.size() || text[offset] != u'=')
        return std::nullopt;
    const std::optional<ShellWord> value = shellWordAt(text, offset + 1);
    if (!value)
        return std::nullopt;
    const QStringView textAfterValue =
        text.sliced(value->span.end, lineEnd(text, value->span.end) - value->span.end).trimmed();
    if (!textAfterValue.isEmpty() && !textAfterValue.startsWith(u'#'))
        return std::nullopt;
    return ShellSetting{value->span, *value, false};
}

/// Finds the unindented assignment to a variable, or returns nullopt if there is none. Fails if the
/// name is invalid or is assigned more than once.
Result<std::optional<ShellSetting>> findVariableAssignment(const SourceText &source,
                                                           const QString &name)
{
    static const QRegularExpression variableNameRegex(u"\\A(export )?[A-Za-z_][A-Za-z0-9_]*\\z"_s);
    if (!variableNameRegex.match(name).hasMatch())
        return fail(Text::tr("%1 is not a valid variable name").arg(name), source.file());
    const bool allowsExportPrefix = !name.startsWith("export "_L1);
    const QStringView text = source.text();
    QList<ShellSetting> matchingSettings;
    QList<qsizetype> offsets;
    for (qsizetype begin = 0; begin < text.size(); begin = nextLineBegin(text, begin)) {
        if (const auto setting = parseAssignmentAt(text, begin, name, allowsExportPrefix)) {
            matchingSettings.append(*setting);
            offsets.append(begin);
        }
    }
    if (matchingSettings.size() > 1)
        return duplicateSettingError(source, name, offsets);
    return matchingSettings.isEmpty() ? std::nullopt : std::optional(matchingSettings.first());
}

/// The command that starts the server in a start script: java, its options and the main class.
struct JavaCommand {
    QList<ShellWord> options;
    ShellWord mainClass;
};

/// Parses the command at `begin`, including its continuation lines. Returns nullopt if it is not
/// the java command or cannot be parsed.
std::optional<JavaCommand> parseJavaCommandAt(QStringView text, qsizetype begin)
{
    JavaCommand command;
    for (qsizetype offset = begin; offset < text.size();) {
        if (isBlank(text[offset])) {
            ++offset;
            continue;
        }
        if (text.sliced(offset).startsWith("\\\n"_L1)) {
            offset += 2;
            continue;
        }
        const std::optional<ShellWord> word = shellWordAt(text, offset);
        if (!word || word->span.end == offset)
            return std::nullopt;
        if (word->text == kServerMainClassName) {
            command.mainClass = *word;
            return command;
        }
        command.options.append(*word);
        offset = word->span.end;
    }
    return std::nullopt;
}

Result<JavaCommand> findJavaCommand(const SourceText &source)
{
    const QStringView text = source.text();
    QList<JavaCommand> commands;
    QList<qsizetype> offsets;
    for (qsizetype begin = 0; begin < text.size();) {
        qsizetype end = nextLineBegin(text, begin);
        while (end < text.size() && continuesPreviousLine(text, end))
            end = nextLineBegin(text, end);
        const QStringView commandText = text.sliced(begin, end - begin);
        if (!commandText.trimmed().startsWith(u'#') && commandText.contains(kServerMainClassName)) {
            if (const auto command = parseJavaCommandAt(text.first(end), begin)) {
                commands.append(*command);
                offsets.append(command->mainClass.span.begin);
            }
        }
        begin = end;
    }
    if (commands.isEmpty())
        return fail(
            Text::tr("the java command that starts %1 is missing").arg(kServerMainClassName),
            source.file());
    if (commands.size() > 1)
        return duplicateSettingError(source, kServerMainClassName, offsets);
    return commands.first();
}

/// Returns the value of a Java option of the form `-Dname=value`, and its position in the script.
ShellSetting parseJavaOption(QStringView text, const ShellWord &word, const QString &name)
{
    const QString prefix = name + u'=';
    ShellSetting setting{word.span, word, true};
    setting.value.text = word.text.sliced(std::min(prefix.size(), word.text.size()));
    if (text.sliced(word.span.begin).startsWith(prefix)) {
        setting.valueSpan.begin += prefix.size();
        setting.spanIncludesOptionName = false;
    }
    return setting;
}

Result<std::optional<ShellSetting>> findJavaOption(const SourceText &source,
                                                   const JavaCommand &command, const QString &name)
{
    QList<ShellSetting> matchingSettings;
    QList<qsizetype> offsets;
    for (const ShellWord &word : command.options) {
        if (word.text != name && !word.text.startsWith(name + u'='))
            continue;
        matchingSettings.append(parseJavaOption(source.text(), word, name));
        offsets.append(word.span.begin);
    }
    if (matchingSettings.size() > 1)
        return duplicateSettingError(source, name, offsets);
    return matchingSettings.isEmpty() ? std::nullopt : std::optional(matchingSettings.first());
}

QString shellQuotedIfNeeded(const QString &value)
{
    static const QRegularExpression needsNoQuotesRegex(u"\\A[A-Za-z0-9_./:,=@%+-]*\\z"_s);
    return needsNoQuotesRegex.match(value).hasMatch() ? value : quotedForShell(value);
}

/// Returns the edit that inserts `option` before the main class. The option gets its own line if
/// the main class starts a line.
TextEdit javaOptionInsertionEdit(const SourceText &source, const JavaCommand &command,
                                 const QString &option)
{
    const QStringView text = source.text();
    const qsizetype mainClassOffset = command.mainClass.span.begin;
    if (!startsLine(text, mainClassOffset) || command.options.isEmpty())
        return {{mainClassOffset, mainClassOffset}, option + u' '};
    const qsizetype begin = lineBegin(text, mainClassOffset);
    const QStringView indentation = indentationAt(text, mainClassOffset);
    return {{begin, begin},
            (indentation.isEmpty() ? u"    "_s : indentation.toString()) + option + u" \\\n"_s};
}

/// Returns the edit that removes a word of a command, and its line if nothing else is on that line.
TextEdit removalOfWord(const SourceText &source, TextSpan word)
{
    const QStringView text = source.text();
    if (startsLine(text, word.begin) && text.sliced(word.end).startsWith(" \\\n"_L1))
        return {{lineBegin(text, word.begin), nextLineBegin(text, word.end)}, {}};
    return {{word.begin, word.end + (text.sliced(word.end).startsWith(u' ') ? 1 : 0)}, {}};
}

/// Returns the variables that contain the Java option `option`. Each has the offsets behind that
/// option in its assignments.
QHash<QString, QList<qsizetype>> findOptionInVariables(const QString &text, const QString &option)
{
    static const QRegularExpression assignmentRegex(uR"(^[ \t]*(?:export +)?(\w+)=[^#\n]*)"_s,
                                                    QRegularExpression::MultilineOption);
    QHash<QString, QList<qsizetype>> offsetsByVariable;
    for (const QRegularExpressionMatch &match : assignmentRegex.globalMatch(text)) {
        if (const qsizetype offset = match.capturedView().lastIndexOf(option); offset >= 0)
            offsetsByVariable[match.captured(1)].append(match.capturedStart() + offset +
                                                        option.size());
    }
    return offsetsByVariable;
}

/// Returns the position of the heap size in the start script, such as "1024m" in "-Xmx1024m".
/// `option` is "-Xmx" or "-Xms". Returns nullopt if the size is missing, ambiguous or not a number.
///
/// Searches the java command and the variables that it uses. If the command repeats the option,
/// Java uses the last one (facts: launcher, heap size).
std::optional<TextSpan> findHeapSizeSpan(const SourceText &source, const JavaCommand &command,
                                         const QString &option)
{
    const QString text = source.text().toString();
    static const QRegularExpression heapSizeRegex(u"\\G[0-9]+[kKmMgG]?(?=[\"']?(\\s|;|\\z))"_s);
    static const QRegularExpression variableReferenceRegex(uR"(\$\{?(\w+))"_s);
    const QHash<QString, QList<qsizetype>> offsetsByVariable = findOptionInVariables(text, option);
    QList<qsizetype> heapSizeOffsets;
    for (const ShellWord &word : command.options) {
        const QString wordText = source.textAt(word.span);
        if (wordText.contains(option))
            heapSizeOffsets = {word.span.begin + wordText.indexOf(option) + option.size()};
        const QString name = variableReferenceRegex.match(wordText).captured(1);
        // The heap option can also come from a variable that is a separate argument of the java
        // command, such as $JAVA_OPTS. Skip all other arguments, including options that merely
        // contain a variable, such as -Dname=$VALUE.
        if (!wordText.startsWith(u'-'))
            heapSizeOffsets = offsetsByVariable.value(name, heapSizeOffsets);
    }
    const QRegularExpressionMatch heapSizeMatch =
        heapSizeOffsets.size() == 1 ? heapSizeRegex.match(text, heapSizeOffsets.first())
                                    : QRegularExpressionMatch();
    return heapSizeMatch.hasMatch()
               ? std::optional(TextSpan{heapSizeMatch.capturedStart(), heapSizeMatch.capturedEnd()})
               : std::nullopt;
}

QString spanTextOrEmpty(const SourceText &source, const std::optional<TextSpan> &span)
{
    return span ? source.textAt(*span) : QString();
}

/// Returns the edit that sets the maximum heap size. If the existing -Xmx value cannot be replaced,
/// a second option is appended, because Java uses the last one.
Result<QList<TextEdit>> planHeapSizeEdit(const SourceText &source, const EditOp &op)
{
    const Result<JavaCommand> command = findJavaCommand(source);
    if (!command)
        return std::unexpected(command.error());
    const std::optional<TextSpan> maxHeapSizeSpan = findHeapSizeSpan(source, *command, op.location);
    if (maxHeapSizeSpan && spanTextOrEmpty(source, maxHeapSizeSpan) == op.value)
        return QList<TextEdit>();
    if (heapSizeInMegabytes(op.value) == 0)
        return fail(Text::tr("Enter a heap size such as 4g or 2048m"), source.file());
    const std::optional<TextSpan> initialHeapSizeSpan =
        findHeapSizeSpan(source, *command, u"-Xms"_s);
    // Java does not start if the initial heap size (-Xms) exceeds the maximum (-Xmx). That cannot
    // be checked if -Xms is not a number, as in "-Xms$SIZE", so fail in that case.
    for (const ShellWord &word : initialHeapSizeSpan ? QList<ShellWord>() : command->options) {
        if (source.text().sliced(word.span.begin).startsWith(u"-Xms"))
            return fail(Text::tr("-Xms is not a number here; change the heap size in this file"),
                        source.file(), source.lineAt(word.span.begin));
    }
    if (heapSizeInMegabytes(spanTextOrEmpty(source, initialHeapSizeSpan)) >
        heapSizeInMegabytes(op.value))
        return fail(Text::tr("Java does not start with less than %1; enter a larger heap size")
                        .arg(u"-Xms"_s + spanTextOrEmpty(source, initialHeapSizeSpan)),
                    source.file(), source.lineAt(initialHeapSizeSpan.value().begin));
    return QList<TextEdit>{maxHeapSizeSpan
                               ? TextEdit{*maxHeapSizeSpan, op.value}
                               : javaOptionInsertionEdit(source, *command, op.location + op.value)};
}

Result<QList<TextEdit>> planJavaOptionEdit(const SourceText &source, const EditOp &op)
{
    if (op.location == kMaxHeapJavaOption)
        return planHeapSizeEdit(source, op);
    static const QRegularExpression systemPropertyRegex(u"\\A-D[A-Za-z0-9_.-]+\\z"_s);
    if (!systemPropertyRegex.match(op.location).hasMatch())
        return fail(Text::tr("%1 is not a valid Java option; use the form -Dname").arg(op.location),
                    source.file());
    const Result<JavaCommand> command = findJavaCommand(source);
    if (!command)
        return std::unexpected(command.error());
    const auto setting = findJavaOption(source, *command, op.location);
    if (!setting)
        return std::unexpected(setting.error());
    const QString wordText = op.location + u'=' + shellQuotedIfNeeded(op.value);
    if (!*setting)
        return QList<TextEdit>{javaOptionInsertionEdit(source, *command, wordText)};
    const ShellSetting &existingSetting = **setting;
    if (existingSetting.value.isLiteral && existingSetting.value.text == op.value)
        return QList<TextEdit>();
    return QList<TextEdit>{{existingSetting.valueSpan, existingSetting.spanIncludesOptionName
                                                           ? wordText
                                                           : shellQuotedIfNeeded(op.value)}};
}

Result<QList<TextEdit>> planVariableEdit(const SourceText &source, const EditOp &op)
{
    const auto setting = findVariableAssignment(source, op.location);
    if (!setting)
        return std::unexpected(setting.error());
    if (!*setting)
        return fail(Text::tr("the line %1= is missing").arg(op.location), source.file());
    const ShellSetting &existingSetting = **setting;
    if (existingSetting.value.isLiteral && existingSetting.value.text == op.value)
        return QList<TextEdit>();
    return QList<TextEdit>{{existingSetting.valueSpan, quotedForShell(op.value)}};
}

Result<QList<TextEdit>> planShellEditWithoutVerifying(const SourceText &source, const EditOp &op)
{
    switch (op.verb) {
    case EditVerb::Set:
        return planVariableEdit(source, op);
    case EditVerb::JavaOption:
        return planJavaOptionEdit(source, op);
    case EditVerb::Uncomment:
    case EditVerb::Ensure:
    case EditVerb::SetChildren:
        break;
    }
    return fail(Text::tr("a shell script supports only variables and Java options"), source.file());
}

/// Applies `edits` to a copy of the script, and returns them if the copy then has the requested
/// value. Fails otherwise. This guards against the line-based parser misreading a multi-line
/// string.
Result<QList<TextEdit>> verifyShellEdits(const SourceText &source, const EditOp &op,
                                         const QList<TextEdit> &edits)
{
    const Result<SourceText> editedScript = source.withEdits(edits);
    if (!editedScript)
        return std::unexpected(editedScript.error());
    const Result<QList<TextEdit>> editsStillNeeded =
        planShellEditWithoutVerifying(*editedScript, op);
    if (editsStillNeeded && editsStillNeeded->isEmpty())
        return edits;
    return fail(Text::tr("the quotes around %1 do not match").arg(op.location), source.file(),
                source.lineAt(edits.first().span.begin));
}

} // namespace

Result<SourceText> decodeShell(const QByteArray &bytes, const QString &file)
{
    return SourceText::decode(bytes, "ISO-8859-1"_ba, file);
}

Result<QList<TextEdit>> planShellEdit(const SourceText &source, const EditOp &op)
{
    if (op.value.contains(u'\n') || op.value.contains(u'\r') || op.value.contains(QChar()))
        return fail(Text::tr("the new value of %1 contains a line break").arg(op.location),
                    source.file());
    if (!op.value.isValidUtf16())
        return fail(Text::tr("the encoding %1 does not support a character of the new text")
                        .arg("UTF-8"_L1),
                    source.file());
    EditOp opWithBytes = op;
    opWithBytes.value = QString::fromLatin1(op.value.toUtf8());
    const Result<QList<TextEdit>> edits = planShellEditWithoutVerifying(source, opWithBytes);
    return edits && !edits->isEmpty() ? verifyShellEdits(source, opWithBytes, *edits) : edits;
}

Result<QString> currentShellValue(const SourceText &source, const EditOp &op)
{
    const auto settingTextOrEmpty = [](const std::optional<ShellSetting> &setting) {
        return setting ? QString::fromUtf8(setting->value.text.toLatin1()) : QString();
    };
    if (op.verb != EditVerb::JavaOption)
        return findVariableAssignment(source, op.location).transform(settingTextOrEmpty);
    const Result<JavaCommand> command = findJavaCommand(source);
    if (!command)
        return std::unexpected(command.error());
    if (op.location == kMaxHeapJavaOption)
        return spanTextOrEmpty(source, findHeapSizeSpan(source, *command, op.location));
    return findJavaOption(source, *command, op.location).transform(settingTextOrEmpty);
}

Result<std::optional<DocumentEntry>> findShellEntry(const SourceText &source, const EditOp &op)
{
    using Entry = std::optional<DocumentEntry>;
    if (op.verb != EditVerb::JavaOption)
        return findVariableAssignment(source, op.location).transform([](const auto &setting) {
            return setting ? DocumentEntry{setting->valueSpan, {setting->valueSpan, {}}} : Entry();
        });
    const Result<JavaCommand> command = findJavaCommand(source);
    if (!command)
        return std::unexpected(command.error());
    if (op.location == kMaxHeapJavaOption) {
        const std::optional<TextSpan> size = findHeapSizeSpan(source, *command, op.location);
        if (!size)
            return std::nullopt;
        return DocumentEntry{*size,
                             removalOfWord(source, {size->begin - op.location.size(), size->end})};
    }
    return findJavaOption(source, *command, op.location).transform([&source](const auto &setting) {
        return setting
                   ? DocumentEntry{setting->value.span, removalOfWord(source, setting->value.span)}
                   : Entry();
    });
}

} // namespace das
