#pragma once

/// \file
/// The log that a user sends when a run fails. Each folder of the model has a category, such as
/// "das.ssh". Phases, processes, connections and written files are logged at the level "info", and
/// the steps of computations at the level "debug". Both levels are off unless something turns them
/// on.
///
/// A line may have names, paths, addresses, and the messages that the user is shown. It must never
/// have a password, a key, a value of a setting, or the input or output of a process.

#include "base/support/result.h"

#include <QElapsedTimer>
#include <QLoggingCategory>

class QProcess;

/// Defines the logging category `function`, with the name "das.FOLDER".
#define DAS_LOGGING_CATEGORY(function, folder)                                                     \
    inline Q_LOGGING_CATEGORY(function, "das." folder, QtWarningMsg)

namespace das {

/// Measures something that takes time, and logs it with its result and its duration, as in
/// "connect to db:3306: Connection refused (2 ms)".
class LoggedTask {
public:
    LoggedTask(const QLoggingCategory &category, QString description);

    /// Logs that the task has begun. If it hangs, this line shows where.
    void logStart() const;
    void logResult(const QString &result) const;
    /// Logs "done" or the error of `result`, and returns `result`.
    template <typename T>
    Result<T> logged(Result<T> result) const
    {
        logResult(result ? u"done"_s : u"failed: "_s + result.error().text());
        return result;
    }

private:
    const QLoggingCategory *m_category;
    QString m_description;
    QElapsedTimer m_timer;
};

/// Starts `process`, and logs its command line and its end.
void startLoggedProcess(const QLoggingCategory &category, QProcess &process, const QString &program,
                        const QStringList &arguments);

/// Returns the line with which a log begins: `program`, and the versions of Qt and the system.
QString describeProgramForLog(const QString &program);

/// Prints the level "info" to the standard error output, as --verbose does. QT_LOGGING_RULES and
/// QT_MESSAGE_PATTERN take precedence.
void printLog();

/// Writes the level "info", and all that is printed, to a new private file in `folder`, until the
/// program ends. Only the ten newest files stay, and a new one begins after 5 MB. Fails if the file
/// cannot be created.
Result<> keepLogIn(const QString &folder);

} // namespace das
