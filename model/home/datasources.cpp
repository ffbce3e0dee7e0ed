#include "home/datasources.h"

#include <algorithm>

namespace das {

namespace {

/// Empty names and values are skipped, and of two properties of one name the last counts
/// (facts: files, datasource files).
QMap<QString, HomeValue> hadoopProperties(const HomeXml &xml, int configuration)
{
    QMap<QString, HomeValue> properties;
    for (const int property : xml.children(configuration, "property"_L1)) {
        const QString name = xml.child(property, "name"_L1).text.trimmed();
        HomeValue value = xml.child(property, "value"_L1);
        value.text = value.text.trimmed();
        if (!name.isEmpty() && !value.text.isEmpty())
            properties.insert(name, value);
    }
    return properties;
}

DataSource dataSourceAt(const HomeXml &xml, int element)
{
    DataSource source;
    source.name = xml.child(element, "name"_L1).text;
    source.place = xml.placeOf(element);
    source.url.place = source.user.place = source.driver.place = source.place;
    for (const int jndi : xml.children(element, "jndiConfig"_L1))
        source.jndiName = xml.child(jndi, "name"_L1).text;
    for (const int definition : xml.children(element, "definition"_L1)) {
        const XmlAttribute *type = xml.index.element(definition).attribute(u"type"_s);
        source.type = type == nullptr ? QString() : type->value.trimmed();
        for (const int configuration : xml.children(definition, "configuration"_L1)) {
            source.url = xml.child(configuration, "url"_L1);
            source.user = xml.child(configuration, "username"_L1);
            source.driver = xml.child(configuration, "driverClassName"_L1);
            source.pool = xml.child(configuration, "maxActive"_L1);
            for (const int password : xml.children(configuration, "password"_L1))
                source.alias = xml.aliasOf(password);
            source.properties = hadoopProperties(xml, configuration);
        }
    }
    return source;
}

const DataSource *found(const QList<DataSource> &sources, const QString &name,
                        QString DataSource::*key)
{
    const auto source = std::ranges::find_if(
        sources, [&](const DataSource &each) { return !name.isEmpty() && each.*key == name; });
    return source == sources.end() ? nullptr : &*source;
}

} // namespace

QList<DataSource> dataSourcesOf(const HomeFiles &files)
{
    QList<DataSource> sources;
    for (const QString &file : files.dataSourceFiles()) {
        const HomeXml &xml = *files.xml(file);
        for (const int element : xml.find(u"/datasources-configuration/datasources/datasource")) {
            sources.append(dataSourceAt(xml, element));
            sources.last().fileName = file.section(u'/', -1);
        }
    }
    return sources;
}

const DataSource *dataSourceNamed(const QList<DataSource> &sources, const QString &name)
{
    return found(sources, name, &DataSource::name);
}

const DataSource *dataSourceAt(const QList<DataSource> &sources, const QString &jndiName)
{
    return found(sources, jndiName, &DataSource::jndiName);
}

} // namespace das
