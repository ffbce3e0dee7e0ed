#include "support/valuetable.h"

#include "support/stock.h"

#include <QDir>
#include <QDomDocument>
#include <QFile>
#include <QFileInfo>
#include <QMap>
#include <QProcess>
#include <QProcessEnvironment>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

Result<QDomDocument> parseXml(const QString &file, const QByteArray &bytes)
{
    QDomDocument xml;
    QString message;
    int line = 0;
    if (!xml.setContent(bytes, false, &message, &line))
        return fail(message, file, line);
    return xml;
}

/// One step of an XML path: "name", "name[child='value']" or "name[@attribute='value']".
struct XmlPathStep {
    QString name;
    QString key;
    QString value;
    bool isAttributePredicate = false;
    bool selectsAttribute = false;
};

Result<QList<XmlPathStep>> parsePath(const QString &path)
{
    static const QRegularExpression pattern(
        uR"(/(@?)([\w:.-]+)(?:\[(@?)([\w:.-]+)='([^']*)'\])?)"_s);
    QList<XmlPathStep> steps;
    qsizetype end = 0;
    for (auto matches = pattern.globalMatch(path); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        if (match.capturedStart() != end)
            break;
        end = match.capturedEnd();
        steps.append({match.captured(2), match.captured(4), match.captured(5),
                      !match.captured(3).isEmpty(), !match.captured(1).isEmpty()});
    }
    if (steps.isEmpty() || end != path.size())
        return fail(u"not a path: "_s + path);
    return steps;
}

bool matches(const QDomElement &element, const XmlPathStep &step)
{
    if (element.tagName() != step.name)
        return false;
    if (step.key.isEmpty())
        return true;
    return step.isAttributePredicate ? element.attribute(step.key) == step.value
                                     : element.firstChildElement(step.key).text() == step.value;
}

QList<QDomNode> matchingChildren(const QDomNode &domNode, const XmlPathStep &step)
{
    QList<QDomNode> matchingNodes;
    if (step.selectsAttribute) {
        const QDomNode attribute = domNode.attributes().namedItem(step.name);
        if (!attribute.isNull())
            matchingNodes.append(attribute);
        return matchingNodes;
    }
    for (QDomElement child = domNode.firstChildElement(); !child.isNull();
         child = child.nextSiblingElement()) {
        if (matches(child, step))
            matchingNodes.append(child);
    }
    return matchingNodes;
}

Result<QStringList> valuesAtXmlPath(const QDomDocument &xml, const QString &path)
{
    const Result<QList<XmlPathStep>> pathSteps = parsePath(path);
    if (!pathSteps)
        return std::unexpected(pathSteps.error());
    QList<QDomNode> matchedNodes{xml};
    for (const XmlPathStep &step : *pathSteps) {
        QList<QDomNode> nextLevelNodes;
        for (const QDomNode &domNode : std::as_const(matchedNodes))
            nextLevelNodes += matchingChildren(domNode, step);
        matchedNodes = nextLevelNodes;
    }
    QStringList values;
    for (const QDomNode &domNode : std::as_const(matchedNodes))
        values.append(domNode.isAttr() ? domNode.nodeValue() : domNode.toElement().text());
    return values;
}

/// Resolves the escape sequences in a key or value of a properties file.
QString unescapeProperty(const QString &text)
{
    static const QRegularExpression escapePattern(uR"(\\(u([0-9a-fA-F]{4})|.))"_s);
    QString unescapedText;
    qsizetype end = 0;
    for (auto matches = escapePattern.globalMatch(text); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        unescapedText += text.mid(end, match.capturedStart() - end);
        end = match.capturedEnd();
        const QString code = match.captured(2);
        if (!code.isEmpty()) {
            unescapedText += QChar(code.toUShort(nullptr, 16));
            continue;
        }
        static const QMap<QString, QString> kControlCharacters{
            {u"t"_s, u"\t"_s}, {u"n"_s, u"\n"_s}, {u"r"_s, u"\r"_s}, {u"f"_s, u"\f"_s}};
        unescapedText += kControlCharacters.value(match.captured(1), match.captured(1));
    }
    return unescapedText + text.mid(end);
}

/// Parses a properties file like java.util.Properties. If a key is repeated, the last value wins.
QMap<QString, QString> parseProperties(const QByteArray &bytes)
{
    static const QRegularExpression lineContinuationPattern(
        uR"((?<!\\)((?:\\\\)*)\\\r?\n[ \t\f]*)"_s);
    static const QRegularExpression propertyPattern(
        uR"(^[ \t\f]*((?:\\.|[^\\ \t\f:=])+)(?:[ \t\f]*[:=]|[ \t\f]|$)[ \t\f]*(.*)$)"_s);
    QMap<QString, QString> entries;
    const QString text = QString::fromLatin1(bytes).replace(lineContinuationPattern, u"\\1"_s);
    static const QRegularExpression lineEnd(u"\r\n|\r|\n"_s);
    const QStringList lines = text.split(lineEnd);
    for (const QString &line : lines) {
        const QString trimmedLine = line.trimmed();
        if (trimmedLine.isEmpty() || trimmedLine.startsWith(u'#') || trimmedLine.startsWith(u'!'))
            continue;
        const QRegularExpressionMatch match = propertyPattern.match(line);
        if (match.hasMatch())
            entries.insert(unescapeProperty(match.captured(1)),
                           unescapeProperty(match.captured(2)));
    }
    return entries;
}

bool writeExecutable(const QString &path, const QByteArray &bytes)
{
    QFile file(path);
    return QDir().mkpath(QFileInfo(path).path()) && file.open(QFile::WriteOnly) &&
           file.write(bytes) == bytes.size() &&
           file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
}

Result<QByteArray> runShell(const QStringList &arguments, const QProcessEnvironment &environment)
{
    QProcess shell;
    shell.setProcessEnvironment(environment);
    shell.start(u"sh"_s, arguments);
    if (!shell.waitForFinished() || shell.exitStatus() != QProcess::NormalExit ||
        shell.exitCode() != 0)
        return fail(QString::fromUtf8(shell.readAllStandardError()));
    return shell.readAllStandardOutput();
}

/// Returns the arguments and environment variables with which the server's start script
/// (wso2server.sh) starts Java. To find them, the script is run with a fake java that prints them.
Result<QStringList> javaArgumentsFromStartScript(const QByteArray &launcherScript)
{
    const QTemporaryDir home;
    const QString script = home.filePath(u"bin/wso2server.sh"_s);
    if (!writeExecutable(script, launcherScript) ||
        !writeExecutable(home.filePath(u"bin/java"_s), "#!/bin/sh\nprintf '%s\\n' \"$@\"\nenv\n"))
        return fail(u"could not write the launcher"_s, script);
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"JAVA_HOME"_s, home.path());
    const Result<QByteArray> output = runShell({script}, environment);
    if (!output)
        return std::unexpected(output.error());
    return QString::fromUtf8(*output).split(u'\n', Qt::SkipEmptyParts);
}

Result<QStringList> javaOptionValuesFromStartScript(const QByteArray &launcherScript,
                                                    const QString &option)
{
    const Result<QStringList> arguments = javaArgumentsFromStartScript(launcherScript);
    if (!arguments)
        return std::unexpected(arguments.error());
    QStringList values;
    for (const QString &argument : *arguments) {
        if (argument.startsWith(option + u'='))
            values.append(argument.mid(option.size() + 1));
    }
    return values;
}

} // namespace

Result<QList<ExpectedValue>> readValueTable(const QString &name)
{
    QFile file(testSourcesFolder() + u"/data/values/"_s + name + u".txt"_s);
    if (!file.open(QFile::ReadOnly))
        return fail(file.errorString(), file.fileName());
    QList<ExpectedValue> table;
    int lineNumber = 0;
    const QStringList lines = QString::fromUtf8(file.readAll()).split(u'\n');
    for (const QString &line : lines) {
        ++lineNumber;
        if (line.trimmed().isEmpty() || line.startsWith(u'#'))
            continue;
        const QStringList columns = line.split(u" | "_s);
        if (columns.size() != 4)
            return fail(u"expected NODES | FILE | PLACE | VALUES"_s, file.fileName(), lineNumber);
        const QString values = columns[3].trimmed();
        table.append({columns[0].trimmed().split(u' ', Qt::SkipEmptyParts), columns[1].trimmed(),
                      columns[2].trimmed(),
                      values == u"(none)" ? QStringList() : values.split(u" ; "_s),
                      u"%1.txt:%2"_s.arg(name).arg(lineNumber)});
    }
    return table;
}

Result<QStringList> settingValuesInFile(const QString &file, const QByteArray &bytes,
                                        const QString &place)
{
    if (file.endsWith(u".sh"_s))
        return javaOptionValuesFromStartScript(bytes, place);
    if (!file.endsWith(u".xml"_s)) {
        const QMap<QString, QString> entries = parseProperties(bytes);
        return entries.contains(place) ? QStringList{entries.value(place)} : QStringList();
    }
    const Result<QDomDocument> xml = parseXml(file, bytes);
    if (!xml)
        return std::unexpected(xml.error());
    return valuesAtXmlPath(*xml, place);
}

Result<> checkSyntax(const QString &file, const QByteArray &bytes)
{
    if (file.endsWith(u".xml"_s)) {
        const Result<QDomDocument> xml = parseXml(file, bytes);
        return xml ? Result<>() : std::unexpected(xml.error());
    }
    if (!file.endsWith(u".sh"_s))
        return {};
    const QTemporaryDir folder;
    const QString script = folder.filePath(u"launcher.sh"_s);
    if (!writeExecutable(script, bytes))
        return fail(u"could not write the launcher"_s, script);
    const Result<QByteArray> output = runShell({u"-n"_s, script}, QProcessEnvironment());
    return output ? Result<>() : std::unexpected(output.error());
}

} // namespace das::test
