#pragma once

#include <QHash>
#include <QStringList>

class QStringMatcher;

namespace das {

/// Texts that have most of their lines in common, as the files of many nodes have: lines that an
/// earlier text has are not kept again.
class SharedTexts {
public:
    /// The number of a text; equal texts have the same one.
    using Text = int;

    Text add(const QString &text);
    QString textOf(Text text) const;
    bool isOneLine(Text text) const;
    /// For each text by its number, whether one of its lines holds that.
    QList<bool> textsWith(const QStringMatcher &wanted) const;

private:
    /// Consecutive lines of m_lines.
    struct Run {
        qsizetype begin = 0;
        qsizetype end = 0;
    };

    QList<Run> runsOf(const QString &text);
    void append(const QString &line);
    QStringList linesOf(const QList<Run> &runs) const;

    QStringList m_lines;
    QHash<QStringView, qsizetype> m_places; ///< of each line in m_lines, the last one
    QList<QList<Run>> m_texts;
    QMultiHash<size_t, Text> m_byHash;
};

} // namespace das
