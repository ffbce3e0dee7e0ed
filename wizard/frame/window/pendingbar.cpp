#include "frame/window/pendingbar.h"

#include "frame/look/appstyle.h"
#include "frame/look/colours.h"
#include "frame/widgets/controls.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

namespace das {

PendingBar::PendingBar()
    : m_countLabel(newHeading({}, 1)),
      m_reviewButton(newButton(tr("Review a&nd deploy"), u"reviewAndDeployButton"_s))
{
    m_countLabel->setObjectName(u"pendingCount"_s);
    setEmphasis(*m_reviewButton, ButtonEmphasis::Main);
    const Grid grid(this);
    auto *row = newLayout<QHBoxLayout>(this);
    row->setContentsMargins(grid.lines(4.0 / 3), grid.lines(2.0 / 3), grid.lines(4.0 / 3),
                            grid.lines(2.0 / 3));
    row->addWidget(m_countLabel, 1);
    row->addWidget(m_reviewButton);
}

void PendingBar::showSettings(const QList<SettingChange> &settings, bool hasUserEdited)
{
    const auto count = int(settings.size());
    const QString text =
        hasUserEdited ? tr("%n changes are not deployed yet.", nullptr, count)
                      : tr("The nodes differ from this plan in %n settings.", nullptr, count);
    m_countLabel->setText(count == 0 ? QString() : text);
    m_reviewButton->setAccessibleDescription(m_countLabel->text());
    update();
}

void PendingBar::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    if (m_countLabel->text().isEmpty())
        painter.fillRect(0, 0, width(), 1, hairlineColour(palette()));
    else
        painter.fillRect(rect(), selectionBackgroundColour(palette()));
}

} // namespace das
