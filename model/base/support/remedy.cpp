#include "base/support/remedy.h"

#include <atomic>

namespace das {

namespace {

std::atomic<RemedyWording> &installedWording()
{
    static std::atomic<RemedyWording> wording = nullptr;
    return wording;
}

} // namespace

void installRemedyWording(RemedyWording wording)
{
    installedWording() = wording;
}

QString remedyText(Remedy remedy, const QString &first, const QString &second)
{
    const RemedyWording wording = installedWording();
    return wording != nullptr ? wording(remedy, first, second) : QString::number(int(remedy));
}

} // namespace das
