#include "home/registryvalues.h"

#include <algorithm>

namespace das {

namespace {

RegistryMount mountAt(const HomeXml &xml, int element)
{
    const XmlAttribute *path = xml.index.element(element).attribute(u"path"_s);
    RegistryMount mount;
    mount.path = path == nullptr ? QString() : path->value;
    mount.place = xml.placeOf(element);
    mount.target = xml.child(element, "targetPath"_L1);
    if (const XmlAttribute *overwrite = xml.index.element(element).attribute(u"overwrite"_s))
        mount.overwrite = overwrite->value;
    mount.instance = xml.child(element, "instanceId"_L1);
    for (const int remote : xml.find(u"/wso2registry/remoteInstance")) {
        if (!mount.instance.isThere || xml.child(remote, "id"_L1).text != mount.instance.text)
            continue;
        mount.cacheId = xml.child(remote, "cacheId"_L1);
        mount.configuration = xml.child(remote, "dbConfig"_L1);
        break;
    }
    return mount;
}

} // namespace

QList<RegistryMount> mountsOf(const HomeFiles &files)
{
    QList<RegistryMount> mounts;
    const HomeXml *xml = files.xml(u"registry.xml"_s);
    if (xml == nullptr)
        return mounts;
    for (const int element : xml->find(u"/wso2registry/mount")) {
        RegistryMount &mount = mounts.emplaceBack(mountAt(*xml, element));
        if (mount.configuration.isThere)
            mount.dataSource = dataSourceOf(files, mount.configuration.text);
    }
    return mounts;
}

HomeValue dataSourceOf(const HomeFiles &files, const QString &configuration)
{
    const HomeXml *xml = files.xml(u"registry.xml"_s);
    for (const int config : xml == nullptr ? QList<int>() : xml->find(u"/wso2registry/dbConfig")) {
        const XmlAttribute *name = xml->index.element(config).attribute(u"name"_s);
        if (name != nullptr && name->value == configuration)
            return xml->child(config, "dataSource"_L1);
    }
    return {};
}

RegistryMount mountOf(const HomeFiles &files, const QString &path)
{
    const QList<RegistryMount> mounts = mountsOf(files);
    const auto found = std::ranges::find(mounts, path, &RegistryMount::path);
    return found == mounts.end() ? RegistryMount() : *found;
}

HomeValue mountedRegistry(const HomeFiles &files)
{
    if (const RegistryMount governance = mountOf(files, u"/_system/governance"_s);
        governance.dataSource.isThere)
        return governance.dataSource;
    const QList<RegistryMount> mounts = mountsOf(files);
    const auto found = std::ranges::find_if(
        mounts, [](const RegistryMount &mount) { return mount.dataSource.isThere; });
    return found == mounts.end() ? HomeValue() : found->dataSource;
}

HomeValue mountedConfigRegistry(const HomeFiles &files)
{
    const HomeValue source = mountOf(files, u"/_system/config"_s).dataSource;
    return source.isThere && source.text != mountedRegistry(files).text ? source : HomeValue();
}

} // namespace das
