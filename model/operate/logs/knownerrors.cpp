#include "operate/logs/knownerrors.h"

#include "base/profile/strictxmlreader.h"
#include "base/support/fileio.h"
#include "base/support/text.h"

#include <algorithm>
#include <array>
#include <vector>

static void initialiseResources()
{
    Q_INIT_RESOURCE(logs);
}

namespace das {

namespace {

/// Returns the value for the keyword in `attribute`. The empty keyword in `values` is the default.
template <typename Value>
Value readKeyword(StrictXmlReader &xml, const QDomElement &element, const QString &attribute,
                  const QHash<QString, Value> &values)
{
    const QString keyword = element.attribute(attribute);
    if (!values.contains(keyword))
        xml.recordError(element, u"there is no %1 \"%2\""_s.arg(attribute, keyword));
    return values.value(keyword);
}

const QHash<QString, Severity> kSeverities{{{}, Severity::Error},
                                           {u"error"_s, Severity::Error},
                                           {u"warning"_s, Severity::Warning},
                                           {u"hint"_s, Severity::Hint}};
const QHash<QString, ErrorSubject> kSubjects{{{}, ErrorSubject::Other},
                                             {u"process"_s, ErrorSubject::Process},
                                             {u"port"_s, ErrorSubject::Port},
                                             {u"tls"_s, ErrorSubject::Tls},
                                             {u"database"_s, ErrorSubject::Database},
                                             {u"datasource"_s, ErrorSubject::Datasource},
                                             {u"registry"_s, ErrorSubject::Registry},
                                             {u"users"_s, ErrorSubject::UserStore},
                                             {u"event-store"_s, ErrorSubject::EventStore},
                                             {u"events"_s, ErrorSubject::Events},
                                             {u"processor"_s, ErrorSubject::EventProcessor},
                                             {u"spark"_s, ErrorSubject::Spark},
                                             {u"index"_s, ErrorSubject::Index},
                                             {u"statistics"_s, ErrorSubject::Statistics},
                                             {u"dashboard"_s, ErrorSubject::Dashboard}};
const QHash<QString, ErrorKind> kErrorKinds{{{}, ErrorKind::Fault},
                                            {u"fault"_s, ErrorKind::Fault},
                                            {u"connection"_s, ErrorKind::Connection},
                                            {u"permanent"_s, ErrorKind::Permanent},
                                            {u"traffic"_s, ErrorKind::Traffic},
                                            {u"sporadic"_s, ErrorKind::Sporadic},
                                            {u"outage"_s, ErrorKind::Outage},
                                            {u"pending"_s, ErrorKind::Pending}};
const QHash<QString, Recovery> kRecoveries{{{}, Recovery::None},
                                           {u"database"_s, Recovery::Database},
                                           {u"event-store"_s, Recovery::EventStore},
                                           {u"hdfs"_s, Recovery::Hdfs},
                                           {u"subversion"_s, Recovery::Subversion},
                                           {u"spark"_s, Recovery::Spark}};

KnownError readKnownError(StrictXmlReader &xml, const QDomElement &element)
{
    if (element.tagName() != "error"_L1)
        xml.recordError(element, u"unknown element <%1>"_s.arg(element.tagName()));
    xml.checkAttributes(
        element,
        {u"id"_s, element.hasAttribute(u"packages"_s) ? u"packages"_s : u"signs"_s, u"means"_s},
        {u"signs"_s, u"cure"_s, u"severity"_s, u"kind"_s, u"logger"_s, u"also"_s,
         u"subject-after"_s, u"until-started"_s, u"until"_s, u"consequence"_s, u"aborts-start"_s,
         u"lost"_s, u"about"_s});
    xml.checkElementIsEmpty(element);
    const auto readList = [&element](const QString &attribute) {
        return element.attribute(attribute).split(u'|', Qt::SkipEmptyParts);
    };
    return {.id = element.attribute(u"id"_s),
            .severity = readKeyword(xml, element, u"severity"_s, kSeverities),
            .subject = readKeyword(xml, element, u"about"_s, kSubjects),
            .kind = readKeyword(xml, element, u"kind"_s, kErrorKinds),
            .recovery = readKeyword(xml, element, u"until"_s, kRecoveries),
            .loggers = readList(u"logger"_s),
            .searchTexts = readList(u"signs"_s),
            .packages = readList(u"packages"_s),
            .additionalRequiredText = element.attribute(u"also"_s),
            .textsBeforeArtifactName = readList(u"subject-after"_s),
            .explanation = element.attribute(u"means"_s).toUtf8(),
            .fix = element.attribute(u"cure"_s).toUtf8(),
            .appliesOnlyDuringStart = xml.readBoolAttribute(element, u"until-started"_s),
            .isConsequence = xml.readBoolAttribute(element, u"consequence"_s),
            .abortsStart = xml.readBoolAttribute(element, u"aborts-start"_s),
            .pastLoss = element.attribute(u"lost"_s).toUtf8()};
}

QList<KnownError> loadBuiltInErrors()
{
    initialiseResources();
    const QString file = u"knownerrors.xml"_s;
    const Result<QList<KnownError>> errors =
        readFile(u":/das/logs/"_s + file).and_then([&file](const QByteArray &bytes) {
            return readKnownErrors(bytes, file);
        });
    if (!errors)
        qFatal("%s", qUtf8Printable(errors.error().text()));
    return *errors;
}

/// A hash table of the search texts of all errors in knownerrors.xml. It finds all of these texts
/// in a single pass over a log message.
class KnownErrorTextIndex {
public:
    KnownErrorTextIndex()
    {
        for (const KnownError &row : knownErrors()) {
            for (const QString &searchText : row.searchTexts)
                m_searchTextBuckets[bucketIndex(searchText)].push_back({searchText, &row});
        }
    }

    template <typename MatchHandler>
    void find(QStringView text, MatchHandler onMatch) const
    {
        for (; text.size() >= kHashedPrefixLength; text = text.sliced(1)) {
            for (const SearchText &searchText : m_searchTextBuckets[bucketIndex(text)]) {
                if (text.startsWith(searchText.text))
                    onMatch(*searchText.row);
            }
        }
    }

private:
    struct SearchText {
        QString text;
        const KnownError *row;
    };

    // Each search text is put into a hash bucket by its first three characters, which are enough to
    // tell most of the texts apart.
    static constexpr qsizetype kHashedPrefixLength = 3;
    static constexpr size_t kBucketCount = 4096;

    static size_t bucketIndex(QStringView text)
    {
        const auto characterCodeAt = [text](qsizetype position) -> size_t {
            return text[position].unicode();
        };
        return (characterCodeAt(0) ^ characterCodeAt(1) << 3 ^ characterCodeAt(2) << 6) %
               kBucketCount;
    }

    std::array<std::vector<SearchText>, kBucketCount> m_searchTextBuckets;
};

/// Returns true if the log event has the logging class, level and additional text that the
/// knownerrors.xml entry `row` requires. The caller has already matched the entry's search text.
bool matchesLoggerAndRequiredText(const KnownError &row, const LogEvent &event, QStringView logger)
{
    // If the known error names a logging class, the event must come from that class. Otherwise the
    // event must have the level WARN or higher.
    if (row.loggers.isEmpty() ? event.level < LogLevel::Warn : !row.loggers.contains(logger))
        return false;
    return event.message.contains(row.additionalRequiredText) ||
           event.continuationLines.contains(row.additionalRequiredText);
}

const KnownError *findRowForLogger(const QString &logger)
{
    const QString name = logger + u'.';
    const auto row = std::ranges::find_if(knownErrors(), [&name](const KnownError &candidate) {
        return std::ranges::any_of(candidate.packages, [&name](const QString &package) {
            return name.size() > package.size() && name[package.size()] == u'.' &&
                   name.startsWith(package);
        });
    });
    return row == knownErrors().end() ? nullptr : &*row;
}

} // namespace

QString KnownError::translatedExplanation() const
{
    return Text::tr(explanation.constData());
}

QString KnownError::translatedFix() const
{
    return fix.isEmpty() ? QString() : Text::tr(fix.constData());
}

Result<QList<KnownError>> readKnownErrors(const QByteArray &bytes, const QString &file)
{
    StrictXmlReader xml(bytes, file, "known-errors"_L1);
    xml.checkAttributes(xml.root(), {});
    QList<KnownError> errors;
    for (const QDomElement &element : xml.children(xml.root()))
        errors.append(readKnownError(xml, element));
    return xml.result().transform([&errors] { return errors; });
}

const QList<KnownError> &knownErrors()
{
    static const QList<KnownError> rows = loadBuiltInErrors();
    return rows;
}

KnownErrorMatch findKnownErrors(const LogEvent &event, bool isStarted)
{
    const QStringView logger = QStringView(event.logger).mid(event.logger.lastIndexOf(u'.') + 1);
    static const KnownErrorTextIndex searchTextIndex;
    KnownErrorMatch match;
    const auto onMatch = [&](const KnownError &row) {
        if ((isStarted && row.appliesOnlyDuringStart) ||
            !matchesLoggerAndRequiredText(row, event, logger))
            return;
        match.abortsStart = match.abortsStart || row.abortsStart;
        const KnownError *&first = row.isConsequence ? match.consequence : match.cause;
        if (first == nullptr || &row < first)
            first = &row;
    };
    searchTextIndex.find(event.message, onMatch);
    searchTextIndex.find(event.continuationLines, onMatch);
    if (match.cause == nullptr && match.consequence == nullptr && event.level >= LogLevel::Error)
        match.cause = findRowForLogger(event.logger);
    return match;
}

} // namespace das
