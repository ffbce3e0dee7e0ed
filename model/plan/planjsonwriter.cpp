#include "plan/planjson.h"

#include "plan/settings.h"

#include <QJsonArray>
#include <QVariant>

#include <rapidjson/prettywriter.h>
#include <rapidjson/stringbuffer.h>

#include <algorithm>

namespace das {

namespace {

/// Writes JSON in the order of the calls; QJsonDocument would sort the keys.
class PlanWriter {
public:
    PlanWriter() { m_writer.SetIndent(' ', 2); }

    void key(const QString &name)
    {
        const QByteArray utf8 = name.toUtf8();
        m_writer.Key(utf8.constData(), rapidjson::SizeType(utf8.size()));
    }
    void write(const QString &text)
    {
        const QByteArray utf8 = text.toUtf8();
        m_writer.String(utf8.constData(), rapidjson::SizeType(utf8.size()));
    }
    void write(const QStringList &list)
    {
        m_writer.SetFormatOptions(rapidjson::kFormatSingleLineArray);
        m_writer.StartArray();
        for (const QString &item : list)
            write(item);
        m_writer.EndArray();
        m_writer.SetFormatOptions(rapidjson::kFormatDefault);
    }
    void write(const QJsonValue &json);

    void value(const QString &name, const auto &value)
    {
        key(name);
        write(value);
    }
    template <typename Part>
    void settings(const Part &part)
    {
        static const Part usual;
        for (const Setting &setting : settingsOf(part)) {
            const QVariant found = setting.of.read(&part);
            if (setting.presence == Presence::IfSet && found == setting.of.read(&usual))
                continue;
            if (found.typeId() == QMetaType::QStringList)
                value(setting.key, found.toStringList());
            else
                value(setting.key, QJsonValue::fromVariant(found));
        }
    }
    void table(QLatin1StringView name, const QList<HostEntry> &entries)
    {
        key(name);
        m_writer.StartObject();
        for (const HostEntry &entry : entries)
            value(entry.name, entry.address);
        m_writer.EndObject();
    }
    template <typename Part>
    void object(const QString &name, const Part &part, Presence presence = Presence::Required)
    {
        if (presence == Presence::IfSet && part == Part())
            return;
        key(name);
        writeObject(part);
    }
    void named(QLatin1StringView name, const auto &parts)
    {
        key(name);
        m_writer.StartObject();
        for (const auto &part : parts)
            object(part.name, part);
        m_writer.EndObject();
    }
    void list(QLatin1StringView name, const auto &parts)
    {
        key(name);
        m_writer.StartArray();
        for (const auto &part : parts)
            writeObject(part);
        m_writer.EndArray();
    }

    /// `head` comes first, and the keys that this version does not know last.
    void writeObject(const auto &part, const QJsonObject &head = {})
    {
        m_writer.StartObject();
        writeMembers(head);
        visitPart(*this, part);
        writeMembers(part.unknown);
        m_writer.EndObject();
    }

    QByteArray bytes() const
    {
        return QByteArray(m_buffer.GetString(), qsizetype(m_buffer.GetSize())) + '\n';
    }

private:
    void writeMembers(const QJsonObject &members)
    {
        for (auto entry = members.begin(); entry != members.end(); ++entry)
            value(entry.key(), QJsonValue(entry.value()));
    }

    rapidjson::StringBuffer m_buffer;
    rapidjson::PrettyWriter<rapidjson::StringBuffer> m_writer{m_buffer};
};

void PlanWriter::write(const QJsonValue &json)
{
    switch (json.type()) {
    case QJsonValue::Bool:
        m_writer.Bool(json.toBool());
        return;
    case QJsonValue::Double:
        if (json.toVariant().typeId() == QMetaType::LongLong)
            m_writer.Int64(json.toInteger());
        else
            m_writer.Double(json.toDouble());
        return;
    case QJsonValue::String:
        write(json.toString());
        return;
    case QJsonValue::Array:
        m_writer.StartArray();
        for (const QJsonValue item : json.toArray())
            write(item);
        m_writer.EndArray();
        return;
    case QJsonValue::Object:
        m_writer.StartObject();
        writeMembers(json.toObject());
        m_writer.EndObject();
        return;
    case QJsonValue::Null:
    case QJsonValue::Undefined:
        m_writer.Null();
        return;
    }
}

} // namespace

QByteArray planToJson(const ClusterPlan &plan)
{
    PlanWriter out;
    out.writeObject(plan, {{u"format"_s, u"das-setup-plan"_s}, {u"version"_s, 2}});
    return out.bytes();
}

} // namespace das
