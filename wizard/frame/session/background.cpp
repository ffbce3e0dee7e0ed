#include "frame/session/background.h"

#include <QCoreApplication>

#include <limits>

namespace das {

namespace {

class BackgroundThreadPool final : public QThreadPool {
public:
    BackgroundThreadPool()
    {
        setMaxThreadCount(std::numeric_limits<int>::max());
        // A task can need the translators and the fonts, which are destroyed with the application.
        qAddPostRoutine([] { backgroundThreadPool().waitForDone(); });
    }
};

} // namespace

QThreadPool &backgroundThreadPool()
{
    static BackgroundThreadPool pool;
    return pool;
}

} // namespace das
