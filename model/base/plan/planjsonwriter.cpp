#include "base/plan/planjson.h"

#include "base/plan/planmigration.h"
#include "base/plan/settings.h"

#include <QJsonArray>
#include <QVariant>

#include <rapidjson/prettywriter.h>
#include <rapidjson/stringbuffer.h>

namespace das {

namespace {

/// Writes a plan as JSON. visitPlanSection() passes the values to this visitor, which writes them
/// in the same order. QJsonDocument is not used, because it would sort the keys.
class PlanWriter {
public:
    PlanWriter() { m_writer.SetIndent(' ', 2); }

    void writeKey(const QString &name)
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

    void writeMember(const QString &name, const auto &value)
    {
        writeKey(name);
        write(value);
    }
    template <typename Section>
    void visitSettings(const Section &section)
    {
        static const Section initialSection;
        for (const Setting &setting : settingDescriptions(section)) {
            const QVariant currentValue = setting.accessor.read(&section);
            const bool isInitial = currentValue == setting.accessor.read(&initialSection);
            const bool hasDefault = setting.defaultValue != nullptr;
            if (isInitial && !hasDefault && setting.presence == KeyPresence::OmittedIfDefault)
                continue;
            if (isInitial && hasDefault && currentValue.typeId() != QMetaType::Bool)
                writeMember(setting.key, QJsonValue());
            else if (currentValue.typeId() == QMetaType::QStringList)
                writeMember(setting.key, currentValue.toStringList());
            else
                writeMember(setting.key, QJsonValue::fromVariant(currentValue));
        }
    }
    void visitHostEntries(QLatin1StringView name, const QList<HostEntry> &entries)
    {
        writeKey(name);
        m_writer.StartObject();
        for (const HostEntry &entry : entries)
            writeMember(entry.name, entry.address);
        m_writer.EndObject();
    }
    template <typename Section>
    void visitObject(const QString &name, const Section &section,
                     KeyPresence presence = KeyPresence::Required)
    {
        if (presence == KeyPresence::OmittedIfDefault && section == Section())
            return;
        writeKey(name);
        writeObject(section);
    }
    void visitNamedObjects(QLatin1StringView name, const auto &sections)
    {
        writeKey(name);
        m_writer.StartObject();
        for (const auto &section : sections)
            visitObject(section.name, section);
        m_writer.EndObject();
    }
    void visitList(QLatin1StringView name, const auto &sections)
    {
        writeKey(name);
        m_writer.StartArray();
        for (const auto &section : sections)
            writeObject(section);
        m_writer.EndArray();
    }

    /// Writes one struct of the plan, such as a NodePlan, as a JSON object. `leadingMembers` come
    /// first, then the struct's settings, then any unrecognized keys from the loaded file.
    void writeObject(const auto &section, const QJsonObject &leadingMembers = {})
    {
        m_writer.StartObject();
        writeMembers(leadingMembers);
        visitPlanSection(*this, section);
        writeMembers(section.unknownKeys);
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
            writeMember(entry.key(), QJsonValue(entry.value()));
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
    PlanWriter writer;
    writer.writeObject(plan,
                       {{u"format"_s, u"das-setup-plan"_s}, {u"version"_s, kPlanFormatVersion}});
    return writer.bytes();
}

} // namespace das
