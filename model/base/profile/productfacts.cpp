#include "base/profile/productfacts.h"

#include "base/support/literals.h"

#include <QDir>
#include <QFile>

#include <algorithm>

static void initDocumentationResources()
{
    Q_INIT_RESOURCE(facts);
}

namespace das {

namespace {

/// Parses a Markdown page of product documentation, which starts with "# Topic". Appends one
/// ProductFact to `facts` for each "## Heading" section.
void appendDocumentationSections(const QString &page, QList<ProductFact> &facts)
{
    const QStringList headingAndSections = page.split(u"\n## "_s);
    const QString pageTitle = headingAndSections.first().section(u'\n', 0, 0).mid(2).toLower();
    for (const QString &markdownSection : headingAndSections.mid(1)) {
        const QString title = markdownSection.section(u'\n', 0, 0);
        facts.append({pageTitle + u", "_s + title.toLower(), title,
                      markdownSection.section(u'\n', 1).trimmed()});
    }
}

QList<ProductFact> readDocumentationPages()
{
    initDocumentationResources();
    const QDir folder(u":/das/facts"_s);
    QList<ProductFact> facts;
    for (const QString &name : folder.entryList(QDir::Files, QDir::Name)) {
        QFile file(folder.filePath(name));
        if (!file.open(QIODevice::ReadOnly))
            qFatal("%s", qUtf8Printable(file.errorString()));
        appendDocumentationSections(QString::fromUtf8(file.readAll()), facts);
    }
    return facts;
}

} // namespace

const QList<ProductFact> &productFacts()
{
    static const QList<ProductFact> facts = readDocumentationPages();
    return facts;
}

const ProductFact *findProductFact(QStringView name)
{
    const QList<ProductFact> &facts = productFacts();
    const auto matchingSection = std::ranges::find(facts, name, &ProductFact::name);
    return matchingSection == facts.end() ? nullptr : &*matchingSection;
}

} // namespace das
