#pragma once

/// \file
/// Reads Hadoop's site files by the rules of its class Configuration
/// (facts: event store, site files).

#include "base/support/result.h"

#include <QHash>
#include <QSet>
#include <QStringList>

namespace das {

/// The properties of core-site.xml, hdfs-site.xml and hbase-site.xml.
class HadoopConfiguration {
public:
    /// Reads site files, and the three files in folders and in archives such as a zip. Fails if one
    /// of `paths` is unreadable, has none of these files, or has one that is not well-formed.
    static Result<HadoopConfiguration> fromPaths(const QStringList &paths);
    /// Reads site files or <property> elements that stand anywhere in `text`.
    static Result<HadoopConfiguration> fromText(const QString &text);
    /// Returns true if `text` has something for fromText().
    static bool occursIn(const QString &text);

    /// Returns the trimmed value of `name` with its variables replaced, or an empty string. Fails
    /// if a variable is not defined, or if two files of the same name have different values.
    Result<QString> value(const QString &name) const;
    QStringList propertyNames() const { return m_values.keys(); }
    /// Returns true for single properties, which say nothing about the others.
    bool isExcerpt() const { return m_isExcerpt; }
    /// Returns the names of the files that were read, without their folders.
    const QStringList &fileNames() const { return m_fileNames; }
    /// Returns the names of the files that these include, but that were not read.
    QStringList missingIncludes() const;

private:
    Result<> read(const QString &xml, const QString &path);
    void set(QString name, const QString &value, bool isFinal, const QString &path);

    QHash<QString, QString> m_values;
    QHash<QString, QString> m_pathByProperty;
    QSet<QString> m_finalProperties;
    QSet<QString> m_contradictedProperties;
    QStringList m_fileNames;
    QStringList m_includes;
    bool m_isExcerpt = false;
};

} // namespace das
