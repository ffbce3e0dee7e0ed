#include "review/sharedtexts.h"

#include <QStringMatcher>
#include <QStringTokenizer>

#include <algorithm>

namespace das {

SharedTexts::Text SharedTexts::add(const QString &text)
{
    const size_t hash = qHash(text);
    for (const Text known : m_byHash.values(hash)) {
        if (textOf(known) == text)
            return known;
    }
    m_texts.append(runsOf(text));
    return *m_byHash.insert(hash, Text(m_texts.size() - 1));
}

QList<SharedTexts::Run> SharedTexts::runsOf(const QString &text)
{
    constexpr qsizetype kMaxRuns = 64;
    QList<Run> runs;
    for (const QStringView line : QStringTokenizer(text, u'\n')) {
        const qsizetype next = runs.isEmpty() ? -1 : runs.last().end;
        const bool follows = next >= 0 && next < m_lines.size() && m_lines.at(next) == line;
        const qsizetype place = follows ? next : m_places.value(line, m_lines.size());
        if (place == m_lines.size())
            append(line.toString());
        if (place == next)
            ++runs.last().end;
        else
            runs.append({place, place + 1});
    }
    if (runs.size() <= kMaxRuns)
        return runs;
    // Its lines are scattered. Once they are in its order, the texts of other nodes can follow it.
    const qsizetype begin = m_lines.size();
    for (const QString &line : linesOf(runs))
        append(line);
    return {{begin, m_lines.size()}};
}

void SharedTexts::append(const QString &line)
{
    m_places.insert(line, m_lines.size());
    m_lines.append(line);
}

QStringList SharedTexts::linesOf(const QList<Run> &runs) const
{
    QStringList lines;
    for (const Run &run : runs)
        lines += m_lines.sliced(run.begin, run.end - run.begin);
    return lines;
}

QString SharedTexts::textOf(Text text) const
{
    return linesOf(m_texts[text]).join(u'\n');
}

bool SharedTexts::isOneLine(Text text) const
{
    const QList<Run> &runs = m_texts[text];
    return runs.size() == 1 && runs.first().end == runs.first().begin + 1;
}

QList<bool> SharedTexts::textsWith(const QStringMatcher &wanted) const
{
    QList<int> foundBefore{0}; // each line
    for (const QString &line : m_lines)
        foundBefore.append(foundBefore.last() + (wanted.indexIn(line) >= 0 ? 1 : 0));
    QList<bool> holding;
    for (const QList<Run> &runs : m_texts)
        holding.append(std::ranges::any_of(runs, [&foundBefore](const Run &run) {
            return foundBefore[run.end] > foundBefore[run.begin];
        }));
    return holding;
}

} // namespace das
