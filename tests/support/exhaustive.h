/// \file
/// A test that can repeat its rows with other shells, products or sizes does so only in its
/// exhaustive run. The option EXHAUSTIVE of das_add_test() adds that run, which
/// `packaging/check.sh long` starts before a release.
#pragma once

#include "base/profile/profilecatalog.h"

#include <QStringList>
#include <QTest>

namespace das::test {

inline bool isExhaustiveRun()
{
    return qEnvironmentVariableIsSet("DAS_SETUP_EXHAUSTIVE");
}

/// Returns all of `values` in an exhaustive run, and otherwise only the first one.
template <typename T>
QList<T> variants(std::initializer_list<T> values)
{
    return isExhaustiveRun() ? QList<T>(values) : QList<T>{*values.begin()};
}

/// Returns all products in an exhaustive run. Otherwise, returns those with `productIds`, which
/// should be one for each difference between the products that matters to the test.
inline QList<ProductProfile> testedProducts(const QStringList &productIds)
{
    if (isExhaustiveRun())
        return builtInProfiles();
    QList<ProductProfile> products;
    for (const QString &id : productIds)
        products.append(*profileById(id));
    return products;
}

/// Returns the command lines of the shells that node.sh is tested with.
inline QList<QStringList> testedShells()
{
    using namespace Qt::StringLiterals;
    return variants<QStringList>(
        {{u"/bin/dash"_s}, {u"/bin/bash"_s, u"--posix"_s}, {u"busybox"_s, u"sh"_s}});
}

/// Adds the data column "shell", with a row for each of testedShells().
inline void addShellRows()
{
    QTest::addColumn<QStringList>("shell");
    for (const QStringList &shell : testedShells())
        QTest::newRow(qPrintable(shell.first().section(u'/', -1))) << shell;
}

} // namespace das::test
