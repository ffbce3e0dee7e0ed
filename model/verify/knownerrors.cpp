#include "verify/knownerrors.h"

#include "support/text.h"

#include <QFile>
#include <QXmlStreamReader>

#include <array>
#include <vector>

static void initialiseResources()
{
    Q_INIT_RESOURCE(verify);
}

namespace das {

namespace {

Severity severityNamed(QStringView name)
{
    return name == "hint"_L1      ? Severity::Hint
           : name == "warning"_L1 ? Severity::Warning
                                  : Severity::Error;
}

QList<KnownError> readRows()
{
    initialiseResources();
    QFile file(u":/das/verify/knownerrors.xml"_s);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("%s", qUtf8Printable(file.errorString()));
    QXmlStreamReader xml(&file);
    QList<KnownError> rows;
    xml.readNextStartElement();
    while (xml.readNextStartElement()) {
        const QXmlStreamAttributes row = xml.attributes();
        rows.append({row.value("id"_L1).toString(), severityNamed(row.value("severity"_L1)),
                     row.value("logger"_L1).toString(),
                     row.value("signs"_L1).toString().split(u'|'), row.value("also"_L1).toString(),
                     row.value("means"_L1).toUtf8(), row.value("cure"_L1).toUtf8(),
                     row.hasAttribute("until-started"_L1)});
        xml.skipCurrentElement();
    }
    if (xml.hasError())
        qFatal("knownerrors.xml:%lld: %s", xml.lineNumber(), qUtf8Printable(xml.errorString()));
    return rows;
}

/// Finds the signs of all rows in one pass over a text.
class SignTable {
public:
    SignTable()
    {
        for (const KnownError &row : knownErrors()) {
            for (const QString &sign : row.signs)
                m_signs[placeOf(sign)].push_back({sign, &row});
        }
    }

    template <typename Use>
    void find(QStringView text, Use use) const
    {
        for (; text.size() >= kLetters; text = text.sliced(1)) {
            for (const Sign &sign : m_signs[placeOf(text)]) {
                if (text.startsWith(sign.text))
                    use(*sign.row);
            }
        }
    }

private:
    struct Sign {
        QString text;
        const KnownError *row;
    };

    static constexpr qsizetype kLetters = 3; // that tell most signs apart
    static constexpr size_t kPlaces = 4096;

    static size_t placeOf(QStringView text)
    {
        const auto letter = [text](qsizetype place) -> size_t { return text[place].unicode(); };
        return (letter(0) ^ letter(1) << 3 ^ letter(2) << 6) % kPlaces;
    }

    std::array<std::vector<Sign>, kPlaces> m_signs;
};

/// Apart from the row's signs.
bool fits(const KnownError &row, const LogEvent &event, QStringView logger)
{
    // Nearly all events are below WARN.
    if (row.logger.isEmpty() ? event.level < LogLevel::Warn : logger != row.logger)
        return false;
    return event.message.contains(row.also) || event.more.contains(row.also);
}

} // namespace

QString KnownError::translatedMeaning() const
{
    return Text::tr(meaning.constData());
}

QString KnownError::translatedFix() const
{
    return Text::tr(fix.constData());
}

const QList<KnownError> &knownErrors()
{
    static const QList<KnownError> rows = readRows();
    return rows;
}

const KnownError *knownErrorOf(const LogEvent &event, bool isStarted)
{
    const QStringView logger = QStringView(event.logger).mid(event.logger.lastIndexOf(u'.') + 1);
    static const SignTable signs;
    const KnownError *first = nullptr;
    const auto use = [&](const KnownError &row) {
        if ((first == nullptr || &row < first) && !(isStarted && row.isOfStart) &&
            fits(row, event, logger))
            first = &row;
    };
    signs.find(event.message, use);
    signs.find(event.more, use);
    return first;
}

} // namespace das
