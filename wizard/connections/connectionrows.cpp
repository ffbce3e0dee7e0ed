#include "connections/connectionrows.h"

#include "probe/probecatalog.h"
#include "probe/probestate.h"
#include "support/text.h"

#include <QJsonArray>
#include <QLocale>

#include <algorithm>

namespace das {

namespace {

/// What a row's icon is, and the word for it.
void setLook(ConnectionRow &row, const QString &icon, const QString &word)
{
    row.icon = row.isPale ? u"todo"_s : icon;
    row.word = row.isPale ? Text::tr("test outdated") : word;
}

void setStatus(ConnectionRow &row, ProbeStatus status)
{
    switch (status) {
    case ProbeStatus::Passed:
        return setLook(row, u"ok"_s, Text::tr("passed", "a test"));
    case ProbeStatus::Warned:
        return setLook(row, u"warning"_s, Text::tr("warned"));
    case ProbeStatus::Failed:
        return setLook(row, u"error"_s, Text::tr("failed"));
    case ProbeStatus::Skipped:
        break;
    }
    setLook(row, u"skipped"_s, Text::tr("skipped"));
}

/// A check without a report: it is being made, waits, or was given up.
void setPending(ConnectionRow &row, TestState state, bool isNext)
{
    if (state != TestState::Running) {
        row.text = Text::tr("not tested: stopped");
        return setStatus(row, ProbeStatus::Skipped);
    }
    row.icon = isNext ? u"running"_s : u"todo"_s;
    row.text = isNext ? Text::tr("testing") : Text::tr("waiting");
    row.word = row.text;
}

void setFix(ConnectionRow &row, const ProbeReport &report)
{
    if (row.isPale || report.status == ProbeStatus::Passed)
        return;
    if (report.probe == kDatabaseProbe && report.check == "databases"_L1) {
        row.databases = namesIn(report, u"missing"_s);
        const QStringList locked = namesIn(report, u"notCreatable"_s);
        row.databases.removeIf([&locked](const QString &name) { return locked.contains(name); });
    }
    const int connections =
        report.check == "connections"_L1 ? report.facts.value(u"advised"_s).toInt() : 0;
    if (!row.databases.isEmpty()) {
        row.fixLabel =
            Text::tr("Create %n databases...", nullptr, static_cast<int>(row.databases.size()));
    } else if (connections > 0) {
        row.fixLabel = Text::tr("Copy setting");
        row.setting = u"max_connections = %1"_s.arg(connections);
    }
}

ConnectionRow rowOf(const ProbeReport &report, bool isPale)
{
    ConnectionRow row{
        .title = report.title, .text = report.summary, .hint = report.hint, .isPale = isPale};
    row.duration =
        report.status == ProbeStatus::Skipped ? QString() : durationText(report.duration);
    setStatus(row, report.status);
    setFix(row, report);
    return row;
}

std::chrono::milliseconds timeOf(const ConnectionTest &test)
{
    std::chrono::milliseconds time{};
    for (const ProbeReport &report : test.reports)
        time += report.duration;
    return time;
}

QString everythingIn(const ConnectionTest &test)
{
    QStringList lines;
    for (const ProbeReport &report : test.reports)
        lines.append(report.title + u": "_s + report.summary);
    return lines.join(u'\n');
}

/// The target in front, unless the text names it.
QString withTarget(const ConnectionTest &test, const QString &found)
{
    if (found.isEmpty() || found.contains(test.task.target))
        return found.isEmpty() ? test.task.target : found;
    return test.task.target + u": "_s + found;
}

/// One row for a target of which nothing is wrong, or of which nothing is known yet.
ConnectionRow rowOfTarget(const ConnectionTest &test)
{
    ConnectionRow row{.title = probeTitle(test.task.probe),
                      .toolTip = everythingIn(test),
                      .isPale = test.isStale};
    QStringList found;
    for (const ProbeReport &report : test.reports) {
        if (report.status == ProbeStatus::Passed && !found.contains(report.summary))
            found.append(report.summary);
    }
    if (test.state != TestState::Done) {
        setPending(row, test.state, true);
        row.text = test.task.target + u", "_s + row.text;
        return row;
    }
    setStatus(row, worstStatus(test.reports));
    if (found.isEmpty() && !test.reports.isEmpty())
        found.append(test.reports.first().summary);
    row.text = withTarget(test, found.join("; "_L1));
    row.duration = durationText(timeOf(test));
    return row;
}

QList<ConnectionRow> rowsOfTarget(const ConnectionTest &test)
{
    QList<ConnectionRow> rows;
    for (const ProbeReport &report : test.reports) {
        if (report.status != ProbeStatus::Failed && report.status != ProbeStatus::Warned)
            continue;
        ConnectionRow row = rowOf(report, test.isStale);
        row.title = probeTitle(report.probe);
        row.text = withTarget(test, report.summary);
        row.toolTip = everythingIn(test);
        rows.append(row);
    }
    return rows.isEmpty() ? QList<ConnectionRow>{rowOfTarget(test)} : rows;
}

/// So many rows that look like this one.
ConnectionRow rowOfRest(const ConnectionRow &like, const QString &words)
{
    return {.icon = like.icon,
            .word = like.word,
            .title = like.title,
            .text = words,
            .isPale = like.isPale};
}

bool isQuiet(const ConnectionRow &row)
{
    return row.icon == "ok"_L1 || row.icon == "todo"_L1 || row.icon == "running"_L1;
}

/// One row for each kind of quiet rows: "188 passed".
QList<ConnectionRow> counted(const QList<ConnectionRow> &quiet)
{
    QList<ConnectionRow> kinds;
    for (const ConnectionRow &row : quiet) {
        if (std::ranges::find(kinds, row.icon, &ConnectionRow::icon) != kinds.end())
            continue;
        const auto count = std::ranges::count(quiet, row.icon, &ConnectionRow::icon);
        kinds.append(rowOfRest(row, Text::tr("%1 %2").arg(QString::number(count), row.word)));
    }
    return kinds;
}

/// What is wrong first; what does not fit becomes a number.
QList<ConnectionRow> shortened(QList<ConnectionRow> rows, qsizetype most)
{
    if (rows.size() <= most)
        return rows;
    std::stable_partition(rows.begin(), rows.end(),
                          [](const ConnectionRow &row) { return !isQuiet(row); });
    const qsizetype loud = std::distance(rows.begin(), std::ranges::find_if(rows, isQuiet));
    const QList<ConnectionRow> ends = counted(rows.sliced(loud));
    const qsizetype room = most - ends.size();
    const qsizetype shown = loud <= room ? loud : std::max<qsizetype>(1, room - 1);
    QList<ConnectionRow> kept = rows.first(shown);
    if (shown < loud)
        kept.append(rowOfRest(rows[shown], Text::tr("%1 similar").arg(loud - shown)));
    return kept + ends;
}

} // namespace

QList<ConnectionRow> rowsOfChecks(const QList<ConnectionTest> &tests)
{
    QList<ConnectionRow> rows;
    for (const ConnectionTest &test : tests) {
        if (test.state == TestState::Untested)
            continue;
        bool isNext = true;
        for (const ProbeCheck &check : test.task.checks) {
            const auto report = std::ranges::find(test.reports, check.id, &ProbeReport::check);
            if (report != test.reports.end()) {
                rows.append(rowOf(*report, test.isStale));
                continue;
            }
            ConnectionRow row{.title = check.title,
                              .isPale = test.isStale && test.state != TestState::Running};
            setPending(row, test.state, std::exchange(isNext, false));
            rows.append(row);
        }
    }
    return rows;
}

QList<ConnectionRow> rowsOfTargets(const QList<ConnectionTest> &tests, qsizetype most)
{
    QList<ConnectionRow> rows;
    for (const ConnectionTest &test : tests) {
        if (test.state != TestState::Untested)
            rows.append(rowsOfTarget(test));
    }
    return shortened(rows, most);
}

QString durationText(std::chrono::milliseconds time)
{
    constexpr int kSecond = 1000;
    if (time.count() < kSecond)
        return Text::tr("%1 ms").arg(time.count());
    const double seconds = static_cast<double>(time.count()) / kSecond;
    return Text::tr("%1 s").arg(QLocale().toString(seconds, 'f', 1));
}

QString probeTitle(const QString &probe)
{
    const QList<Probe> &known = probeCatalog();
    const auto found = std::ranges::find(known, probe, &Probe::name);
    return found == known.end() ? probe : found->title;
}

QStringList namesIn(const ProbeReport &report, const QString &fact)
{
    return report.facts.value(fact).toVariant().toStringList();
}

} // namespace das
