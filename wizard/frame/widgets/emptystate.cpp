#include "frame/widgets/emptystate.h"

#include "frame/widgets/controls.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/stateicon.h"

#include <QEvent>
#include <QVBoxLayout>

namespace das {

namespace {
constexpr int kIconSize = 32;
} // namespace

EmptyState::EmptyState(const QString &iconName, const QString &headline, const QString &description,
                       QWidget *tableViewport)
    : QWidget(tableViewport),
      m_buttonLayout(newLayout<QHBoxLayout>())
{
    const Grid grid(this);
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(grid.lines(1.0 / 3));
    layout->addStretch();
    auto *stateIcon = new StateIcon(iconName);
    stateIcon->setIconSize(kIconSize);
    layout->addWidget(stateIcon, 0, Qt::AlignHCenter);
    layout->addWidget(newHeading(headline, 1.2), 0, Qt::AlignHCenter);
    auto *text = new SecondaryLabel(description);
    text->setAlignment(Qt::AlignHCenter);
    layout->addWidget(text);
    auto *row = new QHBoxLayout;
    row->addStretch();
    row->addLayout(m_buttonLayout);
    row->addStretch();
    layout->addSpacing(grid.lines(1.0 / 3));
    layout->addLayout(row);
    layout->addStretch();
    tableViewport->installEventFilter(this);
    setGeometry(tableViewport->rect());
}

bool EmptyState::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        setGeometry(parentWidget()->rect());
    return QWidget::eventFilter(watched, event);
}

} // namespace das
