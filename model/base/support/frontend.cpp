#include "base/support/frontend.h"

#include <atomic>

namespace das {

namespace {

std::atomic_bool &isFrontEndWindow()
{
    static std::atomic_bool isWindow = false;
    return isWindow;
}

} // namespace

void useRemediesOfWindow()
{
    isFrontEndWindow() = true;
}

QString remedyText(const QString &forCommandLine, const QString &forWindow)
{
    return isFrontEndWindow() ? forWindow : forCommandLine;
}

} // namespace das
