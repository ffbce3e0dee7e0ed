#pragma once

#include "base/support/result.h"

#include <QByteArray>
#include <QJsonValue>
#include <QString>

#include <vector>

namespace das {

struct JsonMember;

/// A parsed JSON value with its line number, which QJsonDocument does not provide. Only the data
/// member that matches `kind` is meaningful.
struct JsonNode {
    enum class Kind : quint8 { Null, Bool, Integer, Real, Text, Array, Object };

    Kind kind = Kind::Null;
    bool boolean = false;
    qint64 integerValue = 0;
    double realValue = 0;
    QString text = {};
    std::vector<JsonNode> items = {}; ///< The elements of a JSON array.
    std::vector<JsonMember> members;  ///< The members of a JSON object, in file order.
    int line = 0;                     ///< The 1-based line on which the value begins.
    /// The keys under which the file has this object, such as "mysql/databases". It is set only if
    /// a migration has moved the object, so that an error names what the user sees.
    QString keyPathInFile = {};

    /// Returns the first object member with the given key, or nullptr if there is none.
    const JsonMember *member(QStringView key) const;
    QJsonValue toJsonValue() const;
};

struct JsonMember {
    QString key;
    int line = 0; ///< The 1-based line of the key.
    JsonNode value;
};

/// The maximum size of a JSON document in bytes. A plan with 1,000 nodes needs about a fifth of it.
inline constexpr qsizetype kMaxJsonDocumentBytes = qsizetype(2) * 1024 * 1024;

/// Parses UTF-8 JSON, with or without a byte order mark. Fails if the JSON is invalid, nested too
/// deeply or longer than kMaxJsonDocumentBytes. The error contains `file` and the line number.
Result<JsonNode> parseJson(const QByteArray &json, const QString &file);

} // namespace das
