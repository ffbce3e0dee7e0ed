#pragma once

#include "base/pack/packinspection.h"

#include <QObject>

namespace das {

/// Holds what inspectPlan() reads for the open plan. The window reads each of the three parts again
/// in the background when it has changed.
class InspectedFiles : public QObject {
    Q_OBJECT

public:
    const PackInspectionResults &results() const { return m_results; }
    void setProductPack(const std::optional<PackInspectionResult> &inspection);
    /// Stores a result of inspectFoldersAndJars().
    void setFoldersAndJars(PackInspectionResults results);
    /// Forgets the other plans, among which is the one that is about to be opened.
    void forgetOtherPlans() { m_results.otherPlans.clear(); }
    void setKeystore(const std::optional<KeystoreInspectionResult> &inspection);

signals:
    void changed(const das::PackInspectionResults &previous);

private:
    void setResults(const PackInspectionResults &results);

    PackInspectionResults m_results;
};

} // namespace das
