#include "base/support/log.h"

#include "base/support/fileio.h"
#include "base/support/oneline.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QProcess>
#include <QSet>
#include <QSysInfo>

#include <atomic>
#include <cstdio>
#include <mutex>

namespace das {

namespace {

constexpr qsizetype kKeptLogFileCount = 10;
constexpr qint64 kMaxLogFileBytes = 5'000'000;
constexpr qsizetype kMaxLoggedCommandLineLength = 600;

/// The state of Qt's message handler, which is one for the whole program.
struct LogOutput {
    std::recursive_mutex mutex; ///< It is recursive, because QFile can log a warning.
    QDir folder;
    QFile file;
    /// The categories whose level "info" is on only for `file`, and is not printed.
    QSet<QByteArray> unprintedCategories;
    QLoggingCategory::CategoryFilter applyRules = nullptr;

    /// Continues the log in a new file, and deletes the oldest ones.
    bool beginFile()
    {
        file.close();
        const QStringList names = folder.entryList({u"das-setup-*.log"_s}, QDir::Files, QDir::Time);
        for (const QString &name : names.mid(kKeptLogFileCount - 1))
            folder.remove(name);
        const QString time = QDateTime::currentDateTime().toString(u"yyyy-MM-dd-hhmmss"_s);
        file.setFileName(folder.filePath(
            u"das-setup-%1-%2.log"_s.arg(time).arg(QCoreApplication::applicationPid())));
        return file.open(QIODevice::Append | QIODevice::Unbuffered, kPrivateFileMode);
    }
};

/// The object is never destroyed, because Qt logs until the very end of the program.
LogOutput &logOutput()
{
    static auto *output = new LogOutput;
    return *output;
}

void writeLogMessage(QtMsgType type, const QMessageLogContext &context, const QString &message)
{
    const QByteArray line = oneLine(qFormatLogMessage(type, context, message)).toUtf8() + '\n';
    LogOutput &output = logOutput();
    const std::lock_guard lock(output.mutex);
    if (type != QtInfoMsg || !output.unprintedCategories.contains(context.category))
        std::fputs(line.constData(), stderr);
    if (output.file.isOpen() && (output.file.pos() < kMaxLogFileBytes || output.beginFile()))
        output.file.write(line);
}

void installLogHandler()
{
    qSetMessagePattern(u"%{time yyyy-MM-dd hh:mm:ss.zzz} %{category}: %{message}"_s);
    qInstallMessageHandler(writeLogMessage);
}

/// Applies Qt's logging rules to `category`, and then turns its level "info" on for the file.
void enableCategoryForFile(QLoggingCategory *category)
{
    LogOutput &output = logOutput();
    // While this filter is being installed, the categories already have their rules.
    if (output.applyRules != nullptr)
        output.applyRules(category);
    const QByteArray name = category->categoryName();
    if (!name.startsWith("das."))
        return;
    const std::lock_guard lock(output.mutex);
    if (category->isInfoEnabled())
        output.unprintedCategories.remove(name);
    else
        output.unprintedCategories.insert(name);
    category->setEnabled(QtInfoMsg, true);
}

} // namespace

LoggedTask::LoggedTask(const QLoggingCategory &category, QString description)
    : m_category(&category),
      m_description(std::move(description))
{
    m_timer.start();
}

void LoggedTask::logStart() const
{
    qCInfo(*m_category).noquote() << m_description + u": started"_s;
}

void LoggedTask::logResult(const QString &result) const
{
    qCInfo(*m_category).noquote() << u"%1: %2 (%3 ms)"_s.arg(m_description, result,
                                                             QString::number(m_timer.elapsed()));
}

void startLoggedProcess(const QLoggingCategory &category, QProcess &process, const QString &program,
                        const QStringList &arguments)
{
    if (!category.isInfoEnabled())
        return process.start(program, arguments);
    static std::atomic_int processCount = 0;
    const QString name = u"process %1 (%2)"_s.arg(++processCount).arg(program.section(u'/', -1));
    qCInfo(category).noquote() << u"%1: %2 %3"_s.arg(
        name, program, arguments.join(u' ').left(kMaxLoggedCommandLineLength));
    const LoggedTask task(category, name);
    QObject::connect(
        &process, &QProcess::finished, &process,
        [task](int code, QProcess::ExitStatus status) {
            task.logResult(status == QProcess::NormalExit ? u"exit code %1"_s.arg(code)
                                                          : u"ended by a signal"_s);
        },
        Qt::SingleShotConnection);
    QObject::connect(
        &process, &QProcess::errorOccurred, &process,
        [task, &process](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                task.logResult(process.errorString());
        },
        Qt::SingleShotConnection);
    process.start(program, arguments);
}

QString describeProgramForLog(const QString &program)
{
    return u"%1, with Qt %2 on %3"_s.arg(program, QString::fromLatin1(qVersion()),
                                         QSysInfo::prettyProductName());
}

void printLog()
{
    installLogHandler();
    QLoggingCategory::setFilterRules(u"das.*.info=true"_s);
}

Result<> keepLogIn(const QString &folder)
{
    LogOutput &output = logOutput();
    output.folder.setPath(folder);
    output.folder.mkpath(u"."_s);
    if (!output.beginFile())
        return fail(output.file.errorString(), output.file.fileName());
    installLogHandler();
    output.applyRules = QLoggingCategory::installFilter(enableCategoryForFile);
    return {};
}

} // namespace das
