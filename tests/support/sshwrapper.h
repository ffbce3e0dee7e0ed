#pragma once

#include "base/support/fileio.h"
#include "base/support/shellquote.h"
#include "support/serverprocess.h"

#include <QTemporaryDir>

namespace das::test {

/// Makes ssh use `arguments` while the object exists, by putting a wrapper first in PATH. Tests use
/// it in place of the user's SSH configuration, whose path does not depend on the environment.
class SshWrapper {
public:
    explicit SshWrapper(const QStringList &arguments) : m_searchPath(qgetenv("PATH"))
    {
        QString script = u"#!/bin/sh\nexec "_s + findProgram(u"ssh"_s);
        for (const QString &argument : arguments)
            script += u' ' + shellQuoted(argument);
        if (!writeFile(m_folder.filePath(u"ssh"_s), script.toUtf8() + " \"$@\"\n",
                       kPrivateFileMode | QFile::ExeOwner))
            qFatal("cannot write the wrapper for ssh");
        qputenv("PATH", m_folder.path().toUtf8() + ':' + m_searchPath);
    }
    ~SshWrapper() { qputenv("PATH", m_searchPath); }
    Q_DISABLE_COPY_MOVE(SshWrapper)

private:
    QByteArray m_searchPath;
    QTemporaryDir m_folder;
};

} // namespace das::test
