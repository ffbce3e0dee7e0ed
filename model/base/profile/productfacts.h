#pragma once

#include <QList>
#include <QString>

namespace das {

/// One section of the built-in documentation in resources/facts/. It describes a behaviour of the
/// WSO2 products, databases or clients.
struct ProductFact {
    QString name; ///< The name that comments and rules cite, such as "clustering, members".
    QString title;
    QString text; ///< The section's text in Markdown. Its last paragraph gives the sources.
};

/// Returns all sections of the documentation in resources/facts/, in page and section order.
const QList<ProductFact> &productFacts();

/// Returns the documentation section called `name`, such as "clustering, members", or nullptr if
/// there is none.
const ProductFact *findProductFact(QStringView name);

} // namespace das
