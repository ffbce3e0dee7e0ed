#include "cli/frame/terminal.h"

#include "base/support/literals.h"

#include <QRegularExpression>

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kStateWidth = 13;
/// Stands for a space at which no line is broken. Unicode reserves this code for internal use.
constexpr QChar kGlue{0xfdd0};

/// Returns true for a character of Chinese or Japanese text, which takes two columns.
bool isWideCharacter(QChar c)
{
    return (c >= QChar(0x2e80) && c <= QChar(0x9fff)) || (c >= QChar(0xff01) && c <= QChar(0xff60));
}

qsizetype columnCount(const QString &text)
{
    return text.size() + std::ranges::count_if(text, isWideCharacter);
}

QString withPhrasesGlued(QString text)
{
    static const QRegularExpression phrase(
        uR"re(`[^`]{1,60}`|(?<!\S)"[^"]{1,50}"|(?<=: )(?=.*( -|[/']))[a-z][^:]{0,60}\z)re"_s);
    for (const QRegularExpressionMatch &match : phrase.globalMatch(QString(text)))
        text.replace(match.capturedStart(), match.capturedLength(), unbreakable(match.captured()));
    return text;
}

QString coloredState(const QString &state)
{
    static const QList<std::pair<QString, QStringList>> statesByColor{
        {u"31"_s, u"error failed failing down unreachable"_s.split(u' ')},
        {u"33"_s, {u"warning"_s}},
        {u"32"_s, u"ok passed up running joined configured restored"_s.split(u' ')}};
    for (const auto &[color, states] : statesByColor) {
        if (states.contains(state))
            return u"\033[%1m%2\033[0m"_s.arg(color, state);
    }
    return state;
}

} // namespace

Terminal terminalOf(int fileDescriptor)
{
    constexpr int kUsualWidth = 80;
    if (isatty(fileDescriptor) == 0)
        return {};
    winsize size{};
    const bool hasWidth = ioctl(fileDescriptor, TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
    return {hasWidth ? size.ws_col : kUsualWidth,
            qEnvironmentVariableIsEmpty("NO_COLOR") && qgetenv("TERM") != "dumb"};
}

QList<Row> withEqualRowsMerged(const QList<Row> &rows)
{
    QList<Row> merged;
    for (const Row &row : rows) {
        const auto same = std::ranges::find_if(merged, [&row](const Row &other) {
            return other.state == row.state && other.text == row.text &&
                   other.linesBelow == row.linesBelow;
        });
        if (same == merged.end())
            merged.append(row);
        else
            same->subject += u", "_s + row.subject;
    }
    return merged;
}

QString unbreakable(QString text)
{
    return text.replace(u' ', kGlue);
}

QString wrapText(const QString &text, qsizetype width, qsizetype firstColumn, qsizetype indent)
{
    // Chinese has no spaces, so each of its characters is a word, together with its punctuation.
    static const QRegularExpression word(uR"(( *)(\p{Han}[，。：；、）？]*|[^ \p{Han}]+))"_s);
    if (width == 0)
        return QString(text).replace(kGlue, u' ');
    QString lines;
    qsizetype column = firstColumn;
    for (const QRegularExpressionMatch &match : word.globalMatch(withPhrasesGlued(text))) {
        if (column > indent && column + columnCount(match.captured()) > width) {
            lines += u'\n' + QString(indent, u' ') + match.captured(2);
            column = indent + columnCount(match.captured(2));
        } else {
            lines += match.captured();
            column += columnCount(match.captured());
        }
    }
    return lines.replace(kGlue, u' ');
}

QString formatRow(const Row &row, const Terminal &terminal)
{
    constexpr qsizetype kMinimumTextWidth = 45;
    if (row == Row())
        return u"\n"_s;
    const bool hasBothColumns = !row.subject.isEmpty() && !row.text.isEmpty();
    const QString subject = hasBothColumns ? row.subject + u"  "_s : row.subject;
    const qsizetype textColumn = kStateWidth + columnCount(subject);
    const qsizetype textWidth = terminal.width - textColumn;
    const qsizetype indent = textWidth >= kMinimumTextWidth ? textColumn : kStateWidth;
    QStringList lines = row.linesBelow;
    lines.removeAll(QString());
    // A text that a long subject would squeeze begins on the next line.
    if (terminal.width > 0 && hasBothColumns && indent < textColumn &&
        columnCount(row.text) > textWidth)
        lines = QStringList{row.subject, row.text} + lines;
    else
        lines.prepend(subject + row.text);
    QString text = (terminal.hasColors ? coloredState(row.state) : row.state) +
                   QString(std::max<qsizetype>(kStateWidth - row.state.size(), 1), u' ') +
                   wrapText(lines.takeFirst(), terminal.width, kStateWidth, indent) + u'\n';
    for (const QString &line : std::as_const(lines))
        text += QString(indent, u' ') + wrapText(line, terminal.width, indent, indent) + u'\n';
    return text;
}

} // namespace das
