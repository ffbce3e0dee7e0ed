#include "cli/operate/commands.h"

#include "base/support/fileio.h"
#include "base/support/text.h"
#include "operate/logs/knownerrors.h"

// This function is outside the namespace, because Q_INIT_RESOURCE works only in the global one.
static void initExplanationResources()
{
    Q_INIT_RESOURCE(explanations);
}

namespace das {

namespace {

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

} // namespace

QList<Explanation> allExplanations()
{
    QList<Explanation> all = ruleExplanations();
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

} // namespace das
