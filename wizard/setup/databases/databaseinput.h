#pragma once

/// \file
/// Enters a JDBC URL that the user has pasted or typed on the Databases page.

#include "frame/widgets/inputbar.h"

namespace das {

/// Where on the page a JDBC URL has arrived.
struct JdbcUrlTarget {
    enum class Field : quint8 { Other, Host, Url };

    QString connectionName;
    Field field = Field::Other;
    /// Takes the name of the URL's database. It is set only for a cell that has such a name.
    std::function<void(const QString &name)> setDatabaseName = {};
};

/// Takes the JDBC URL in `input` apart, enters its parts, and reports that in `bar`. Returns false
/// if `input` is an ordinary text for its field.
bool takeJdbcUrl(PlanSession &session, InputBar &bar, const SentInput &input,
                 const JdbcUrlTarget &target);

} // namespace das
