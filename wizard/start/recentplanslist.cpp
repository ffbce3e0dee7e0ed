#include "start/recentplanslist.h"

#include "look/colours.h"
#include "look/grid.h"
#include "session/recentplans.h"
#include "widgets/controls.h"

#include <QApplication>
#include <QFileInfo>
#include <QHeaderView>

namespace das {

namespace {
constexpr int kPathRole = Qt::UserRole;
} // namespace

RecentPlansList::RecentPlansList(QWidget *parent) : QTreeWidget(parent)
{
    setObjectName(u"recentPlansList"_s);
    setHeaderLabels({tr("Recent plan"), tr("Product"), tr("Nodes"), tr("Saved")});
    setRootIsDecorated(false);
    setIndentation(0);
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->setSectionsMovable(false);
    header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    header()->setSectionResizeMode(0, QHeaderView::Stretch);
    setTextElideMode(Qt::ElideMiddle);
    followItemViewPalette(*this);
    connect(this, &QTreeWidget::itemActivated, this,
            [this](QTreeWidgetItem *item) { emit chosen(item->data(0, kPathRole).toString()); });
}

void RecentPlansList::setPaths(const QStringList &paths)
{
    const int rowHeight = Grid(this).g(3.0 / 2);
    clear();
    const QColor secondary = secondaryText(QApplication::palette(), QPalette::Base);
    const QDateTime now = QDateTime::currentDateTime();
    for (const QString &path : paths) {
        const RecentPlan plan = describeRecentPlan(path, now);
        auto *item = new QTreeWidgetItem(
            this, {QFileInfo(path).completeBaseName(), plan.product, plan.nodes, plan.saved});
        item->setForeground(3, secondary);
        item->setData(0, kPathRole, path);
        item->setToolTip(0, path);
        item->setSizeHint(0, {0, rowHeight});
    }
    setFixedHeight(header()->sizeHint().height() + static_cast<int>(paths.size()) * rowHeight +
                   2 * frameWidth());
}

} // namespace das
