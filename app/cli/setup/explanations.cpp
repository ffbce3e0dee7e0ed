#include "cli/setup/explaincommand.h"

#include "base/support/fileio.h"
#include "base/support/text.h"
#include "operate/logs/knownerrors.h"
#include "setup/rules/rulefacts.h"
#include "setup/rules/validate.h"

#include <QRegularExpression>

// This function is outside the namespace, because Q_INIT_RESOURCE works only in the global one.
static void initExplanationResources()
{
    Q_INIT_RESOURCE(explanations);
}

namespace das {

namespace {

Explanation explanationOfRule(const QString &id)
{
    const ProductFact &fact = *documentationForRule(id);
    // The sources at the end of a fact are meant for maintainers.
    static const QRegularExpression sources(u"\n\n(Read|Run|Reported)\\b"_s);
    return {id, fact.title, fact.text.section(sources, 0, 0), fact.name};
}

Explanation explanationOfKnownError(const KnownError &error)
{
    QStringList paragraphs;
    if (!error.searchTexts.isEmpty())
        paragraphs.append(Text::tr("The log of the server contains: %1")
                              .arg(u'"' + error.searchTexts.join(u"\", \""_s) + u'"'));
    else
        paragraphs.append(Text::tr("DAS Setup does not know this error, but only the part of the "
                                   "server that has logged it."));
    if (!error.fix.isEmpty())
        paragraphs.append(error.translatedFix());
    return {error.id, error.translatedExplanation().replace("%1"_L1, "NAME"_L1),
            paragraphs.join(u"\n\n"_s)};
}

QStringList cellsOfTableRow(const QString &line)
{
    QStringList cells = line.mid(1, line.size() - 2).split(u'|');
    for (QString &cell : cells)
        cell = cell.trimmed();
    return cells;
}

/// Returns an item for each row of a table: its first cell, and the others with their headings.
QStringList itemsOfTable(const QStringList &lines)
{
    const QStringList headings = cellsOfTableRow(lines.first());
    QStringList items;
    QString subject;
    for (const QString &line : lines.mid(2)) {
        const QStringList cells = cellsOfTableRow(line);
        if (!cells.first().isEmpty()) // An empty cell repeats the one above it.
            subject = cells.first();
        QStringList values;
        for (qsizetype i = 1; i < cells.size(); ++i) {
            if (!cells[i].isEmpty())
                values.append(cells.size() > 2 ? u"%1 (%2)"_s.arg(cells[i], headings.value(i))
                                               : cells[i]);
        }
        items.append(u"- %1: %2"_s.arg(subject, values.join(u", "_s)));
    }
    return items;
}

} // namespace

QList<Explanation> explanations()
{
    QList<Explanation> all;
    for (const QString &id : ruleIds())
        all.append(explanationOfRule(id));
    for (const KnownError &error : knownErrors())
        all.append(explanationOfKnownError(error));
    initExplanationResources();
    const QString page =
        QString::fromUtf8(readFile(u":/das/explanations/issues.md"_s).value_or(QByteArray()));
    for (const QString &section : page.split(u"\n## "_s).mid(1)) {
        const QString separator = u"\n\n"_s;
        for (const QString &id : section.section(separator, 1, 1).simplified().split(u' '))
            all.append(
                {id, section.section(separator, 0, 0), section.section(separator, 2).trimmed()});
    }
    return all;
}

QStringList plainParagraphs(const QString &markdown)
{
    static const QRegularExpression link(uR"(\[([^\]]+)\]\([^)]+\))"_s);
    static const QRegularExpression markup(uR"(```\w*|`|\*\*)"_s);
    static const QRegularExpression itemStart(uR"(\n(?=- |\d+\. ))"_s);
    QStringList paragraphs;
    for (const QString &block :
         QString(markdown).replace(link, u"\\1"_s).remove(markup).split(u"\n\n"_s)) {
        if (!paragraphs.isEmpty())
            paragraphs.append(QString());
        for (const QString &item :
             block.startsWith(u'|') ? itemsOfTable(block.split(u'\n')) : block.split(itemStart))
            paragraphs.append(item.simplified());
    }
    return paragraphs;
}

} // namespace das
