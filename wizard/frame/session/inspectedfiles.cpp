#include "frame/session/inspectedfiles.h"

#include <utility>

namespace das {

void InspectedFiles::setProductPack(const std::optional<PackInspectionResult> &inspection)
{
    PackInspectionResults packs = m_results;
    packs.source = inspection;
    setResults(packs);
}

void InspectedFiles::setFoldersAndJars(PackInspectionResults results)
{
    results.source = m_results.source;
    results.keystore = m_results.keystore;
    setResults(results);
}

void InspectedFiles::setKeystore(const std::optional<KeystoreInspectionResult> &inspection)
{
    PackInspectionResults packs = m_results;
    packs.keystore = inspection;
    setResults(packs);
}

void InspectedFiles::setResults(const PackInspectionResults &results)
{
    if (results != m_results)
        emit changed(std::exchange(m_results, results));
}

} // namespace das
