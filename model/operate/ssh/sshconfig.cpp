#include "operate/ssh/sshconfig.h"

#include "base/support/fileio.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QSet>

#include <array>
#include <glob.h>
#include <pwd.h>
#include <unistd.h>

namespace das {

namespace {

constexpr int kMaxIncludeDepth = 4;
constexpr size_t kPasswdBufferBytes = 16384;

struct SshConfigHostEntries {
    QSet<QString> names;                 ///< The lowercase names on all Host lines.
    QHash<QString, QStringList> aliases; ///< Host aliases, keyed by lowercase HostName.
    QString currentAlias;                ///< The alias of the entry that is being read.
};

QStringList includedFiles(const QString &pattern, const QDir &sshFolder)
{
    const QString path = QDir::cleanPath(
        sshFolder.filePath(pattern.startsWith("~/"_L1) ? u".."_s + pattern.sliced(1) : pattern));
    glob_t matches{};
    QStringList files;
    // NOLINTNEXTLINE(concurrency-mt-unsafe): only GLOB_TILDE uses shared state.
    if (::glob(QFile::encodeName(path).constData(), 0, nullptr, &matches) == 0) {
        for (size_t i = 0; i < matches.gl_pathc; ++i)
            files.append(QFile::decodeName(matches.gl_pathv[i]));
    }
    ::globfree(&matches);
    return files;
}

void beginHostEntry(const QStringList &patterns, SshConfigHostEntries &entries)
{
    static const QRegularExpression wildcardFreeHostPattern(uR"(\A\w[\w.:-]*\z)"_s);
    const QStringList names = patterns.filter(wildcardFreeHostPattern);
    for (const QString &name : names)
        entries.names.insert(name.toLower());
    entries.currentAlias = names.value(0);
}

void readHostEntries(const QString &pattern, const QDir &sshFolder, int depth,
                     SshConfigHostEntries &entries)
{
    static const QRegularExpression hostDirectivePattern(
        uR"(^[ \t]*(host|match|hostname|include)[ \t=]+([^#\r\n]*))"_s,
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::MultilineOption);
    QString text;
    for (const QString &file : includedFiles(pattern, sshFolder))
        text += QString::fromUtf8(readRegularFile(file).value_or(QByteArray())) + u'\n';
    for (const QRegularExpressionMatch &line : hostDirectivePattern.globalMatch(text)) {
        const QString keyword = line.captured(1).toLower();
        const QStringList values = QProcess::splitCommand(line.captured(2));
        if (keyword == "host"_L1) {
            beginHostEntry(values, entries);
        } else if (keyword == "match"_L1) {
            entries.currentAlias.clear();
        } else if (keyword == "hostname"_L1 && !entries.currentAlias.isEmpty()) {
            entries.aliases[values.value(0).toLower()].append(
                std::exchange(entries.currentAlias, {}));
        } else if (keyword == "include"_L1 && depth < kMaxIncludeDepth) {
            const QString aliasBeforeInclude = entries.currentAlias;
            for (const QString &included : values)
                readHostEntries(included, sshFolder, depth + 1, entries);
            entries.currentAlias = aliasBeforeInclude;
        }
    }
}

} // namespace

QString userSshFolder()
{
    passwd entry{};
    passwd *found = nullptr;
    std::array<char, kPasswdBufferBytes> buffer{};
    ::getpwuid_r(::getuid(), &entry, buffer.data(), buffer.size(), &found);
    return (found != nullptr ? QFile::decodeName(entry.pw_dir) : QDir::homePath()) + u"/.ssh"_s;
}

QHash<QString, QString> readHostAliases(const QString &sshFolder)
{
    SshConfigHostEntries entries;
    readHostEntries(u"config"_s, QDir(sshFolder), 0, entries);
    QHash<QString, QString> aliases;
    for (const auto &[address, names] : entries.aliases.asKeyValueRange()) {
        if (names.size() == 1 && !entries.names.contains(address))
            aliases.insert(address, names.first());
    }
    return aliases;
}

QStringList jumpHostsInSettings(const QString &settings)
{
    static const QRegularExpression jumpPattern(
        uR"(^proxyjump (\S+)$|^proxycommand (?:exec )?ssh(?: -q)?)"
        R"((?|(?: -W \[?%h\]?:%p) (\w[\w.@-]*)| (\w[\w.@-]*) -W \[?%h\]?:%p)(?: -q)?$)"_s,
        QRegularExpression::MultilineOption);
    const QRegularExpressionMatch match = jumpPattern.match(settings);
    QString hosts = match.captured(1) + match.captured(2);
    static const QRegularExpression userPattern(u"^user (.*)$"_s,
                                                QRegularExpression::MultilineOption);
    hosts.remove(u"ssh://"_s).replace(u"%r"_s, userPattern.match(settings).captured(1));
    if (hosts.contains(u'%')) // Other tokens are left to ssh.
        return {};
    // ssh puts brackets around IPv4 addresses too.
    static const QRegularExpression bracketsPattern(uR"(\[([\d.]+)\])"_s);
    return hosts.replace(bracketsPattern, uR"(\1)"_s).split(u',', Qt::SkipEmptyParts);
}

QStringList destinationArguments(const QString &destination)
{
    static const QRegularExpression pattern(uR"(\A(?:(.*)@)?(?|\[(.*)\]|(.*?))(?::(\d+))?\z)"_s);
    const QRegularExpressionMatch parts = pattern.match(destination);
    QStringList arguments;
    if (parts.hasCaptured(1))
        arguments.append(u"-oUser="_s + parts.captured(1));
    if (parts.hasCaptured(3))
        arguments.append(u"-oPort="_s + parts.captured(3));
    return arguments << u"--"_s << parts.captured(2);
}

} // namespace das
