/// \file
/// Reads some values from the files of a sample node, independently of the code that writes them.
#pragma once

#include "base/support/fileio.h"
#include "setup/records/noderecord.h"
#include "support/treesnapshot.h"

#include <QRegularExpression>

namespace das::test::nodevalues {

inline const QString kKeystore = u"/repository/resources/security/wso2carbon.jks"_s;

/// The values that a test varies, as the files of one node have them.
struct Values {
    QString days; ///< The days to keep events, or empty if purging is off.
    QString heapSize;
    QString user; ///< The database user.
    QString password;
    QByteArray keystore;
    QString databasePassword;

    QString text() const
    {
        return u"days %1, heap %2, user %3, password %4, key %5, database password %6"_s.arg(
            days, heapSize, user, password, QString::number(qChecksum(keystore)), databasePassword);
    }
};

/// Returns the first group of `pattern` in `file`, or an empty string.
inline QString captured(const QString &file, const QString &pattern)
{
    return QRegularExpression(pattern, QRegularExpression::DotMatchesEverythingOption)
        .match(QString::fromUtf8(readFile(file).value_or(QByteArray())))
        .captured(1);
}

inline Values readValues(const QString &home)
{
    const QString conf = home + u"/repository/conf/"_s;
    return {captured(conf + u"analytics/analytics-config.xml"_s,
                     uR"(<purging-enable>true<.*<data-retention-days>(\d+))"_s),
            captured(home + u"/bin/wso2server.sh"_s, uR"(-Xmx(\w+))"_s),
            captured(conf + u"datasources/master-datasources.xml"_s, uR"(<username>(user\d+)<)"_s),
            captured(conf + u"user-mgt.xml"_s, u"<AdminUser>.*?<Password>([^<]*)"_s),
            readFile(home + kKeystore).value_or(QByteArray()),
            captured(conf + u"datasources/master-datasources.xml"_s,
                     uR"(<username>user\d+</username>\s*<password>([^<]*))"_s)};
}

/// Returns the ID of the bundle in `folder`, or an empty string.
inline QString readInstalledId(const QString &folder)
{
    return parseNodeRecord(readFile(folder + u'/' + kRecordPath).value_or(QByteArray()))
        .value_or(NodeRecord())
        .deployment;
}

/// Returns the contents of the files that configure the server in `home`.
inline FolderSnapshot readConfiguration(const QString &home)
{
    static const QRegularExpression configuration(
        uR"(\A(bin|repository/(conf|resources|components/lib))/.*\.\w+\z)"_s);
    FolderSnapshot files;
    const FolderSnapshot tree = snapshotTree(home);
    for (const auto &[path, entry] : tree.asKeyValueRange()) {
        if (path.contains(configuration) && !path.endsWith(".dat"_L1))
            files.insert(path, {.content = entry.content});
    }
    return files;
}

} // namespace das::test::nodevalues
