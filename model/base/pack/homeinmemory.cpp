#include "base/pack/homeinmemory.h"

#include "base/support/text.h"

namespace das {

namespace {

const QByteArray kFirstLineOfHome = "das-setup-home\n";
const QByteArray kLastLineOfHome = "end\n";

/// Reads the contents of the files that `fileLines` announce as "SIZE MODE PATH", and advances
/// `offset` past them. Returns false if the sizes do not match the output.
bool parseFileContents(const QByteArray &output, const QStringList &fileLines, qsizetype &offset,
                       HomeInMemory &home)
{
    for (const QString &line : fileLines) {
        bool isNumber = false;
        const qsizetype size = line.section(u' ', 0, 0).toLongLong(&isNumber);
        if (!isNumber || size < 0 || size > output.size() - offset)
            return false;
        const int mode = line.section(u' ', 1, 1).toInt(nullptr, 8) & 0777;
        if (const QString path = line.section(u' ', 2); isSafeRelativePath(path))
            home.files.insert(path, {output.sliced(offset, size), mode});
        offset += size;
    }
    return QByteArrayView(output).sliced(offset).startsWith(kLastLineOfHome);
}

/// Parses the installation folder that starts at `offset`, and advances `offset` past its files.
/// Returns false if the output is truncated or damaged.
bool parseSentHome(const QByteArray &output, qsizetype &offset, HomeInMemory &home)
{
    QStringList fileLines;
    for (qsizetype end = 0; (end = output.indexOf('\n', offset)) >= 0;) {
        const QString line = QString::fromUtf8(output.sliced(offset, end - offset));
        const QString key = line.section(u' ', 0, 0);
        const QString value = line.section(u' ', 1);
        offset = end + 1;
        if (key == "contents"_L1)
            return parseFileContents(output, fileLines, offset, home);
        if (key == "file"_L1)
            fileLines.append(value);
        else if (key == "host"_L1)
            home.hostName = value;
        else if (key == "home"_L1)
            home.home = value;
        else if (key == "owner"_L1)
            home.owner = value;
        else if (key == "running"_L1)
            home.isRunning = true;
        else if (key == "option"_L1)
            home.javaOptions.append(value);
        else if (key == "name"_L1 && isSafeRelativePath(value))
            home.listedPaths.append(value);
        else if (key == "application"_L1 && isSafeRelativePath(value.section(u' ', 1)))
            home.applications.insert(value.section(u' ', 1),
                                     value.section(u' ', 0, 0).remove(u'-').toLatin1());
    }
    return false;
}

} // namespace

Result<std::optional<PackFile>> HomeInMemory::read(const QString &path) const
{
    const auto file = files.constFind(path);
    return file == files.cend() ? std::nullopt : std::optional(*file);
}

QStringList HomeInMemory::fileNames(const QString &folder) const
{
    const QString prefix = folder + u'/';
    QStringList names;
    for (const QString &path : files.keys() + listedPaths) {
        if (path.startsWith(prefix) && path.indexOf(u'/', prefix.size()) < 0)
            names.append(path.sliced(prefix.size()));
    }
    names.sort();
    names.removeDuplicates();
    return names;
}

Result<QStringList> HomeInMemory::folderNames(const QString &folder) const
{
    const QString prefix = folder + u'/';
    QStringList names;
    for (const QString &path : files.keys()) {
        if (path.startsWith(prefix) && path.indexOf(u'/', prefix.size()) >= 0)
            names.append(path.sliced(prefix.size()).section(u'/', 0, 0));
    }
    names.removeDuplicates();
    return names;
}

Result<QList<HomeInMemory>> parseSentHomes(const QByteArray &output, const QString &address)
{
    QList<HomeInMemory> homes;
    for (qsizetype offset = 0; (offset = output.indexOf(kFirstLineOfHome, offset)) >= 0;) {
        homes.emplaceBack().address = address;
        if (!parseSentHome(output, offset, homes.last()))
            return fail(Text::tr("the files have arrived incomplete, or have changed while they "
                                 "were read; try again"),
                        address);
    }
    return homes;
}

} // namespace das
