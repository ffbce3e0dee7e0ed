#pragma once

#include <QFlags>

namespace das {

/// Identifies a service that the nodes need, and its connection test. Each has a row in
/// setup/services/probecatalog.cpp.
enum class ServiceId : quint8 {
    Databases = 1 << 0,
    ZooKeeper = 1 << 1,
    HBase = 1 << 2,
    Hdfs = 1 << 3,
    Subversion = 1 << 4,
    Hosts = 1 << 5, ///< The nodes' own hosts. The test sees only the ports of this computer.
};
Q_DECLARE_FLAGS(ServiceIds, ServiceId)
Q_DECLARE_OPERATORS_FOR_FLAGS(ServiceIds)

inline constexpr ServiceIds kHadoopServices =
    ServiceId::ZooKeeper | ServiceId::HBase | ServiceId::Hdfs;
inline constexpr ServiceIds kAllServices =
    kHadoopServices | ServiceId::Databases | ServiceId::Subversion | ServiceId::Hosts;

} // namespace das
