#pragma once

#include <QList>
#include <QString>

namespace das {

/// A documented fact about the WSO2 products, databases or clients. Each fact is one section of a
/// page in resources/facts/.
struct ProductFact {
    QString name; ///< The name that comments and rules cite, such as "clustering, members".
    QString title;
    QString text; ///< The section's text in Markdown. Its last paragraph gives the sources.
};

/// Returns all product facts, ordered by page and then by their position on the page.
const QList<ProductFact> &productFacts();

/// Returns the product fact called `name`, or nullptr if there is none.
const ProductFact *productFact(QStringView name);

} // namespace das
