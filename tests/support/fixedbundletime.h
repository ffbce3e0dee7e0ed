#pragma once

#include <QtGlobal>

namespace das::test {

/// Gives all bundles one time, and so one ID, while the object exists. They are then reproducible.
class FixedBundleTime {
public:
    FixedBundleTime() { qputenv("SOURCE_DATE_EPOCH", "1700000000"); }
    ~FixedBundleTime() { qunsetenv("SOURCE_DATE_EPOCH"); }
    Q_DISABLE_COPY_MOVE(FixedBundleTime)
};

} // namespace das::test
