#include "frame/widgets/applogo.h"

#include "base/support/literals.h"

#include <QPainter>

// The macro Q_INIT_RESOURCE cannot be used inside a namespace.
static void initAppIconResource()
{
    Q_INIT_RESOURCE(appicon);
}

namespace das {

QIcon applicationIcon()
{
    initAppIconResource();
    return QIcon(u":/das/appicon/das-setup-wizard.svg"_s);
}

AppLogo::AppLogo(int size)
{
    setFixedSize(size, size);
}

void AppLogo::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    m_icon.paint(&painter, rect());
}

} // namespace das
