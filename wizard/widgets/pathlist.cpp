#include "widgets/pathlist.h"

#include "look/icons.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"

#include <QListWidget>
#include <QPushButton>
#include <QShortcut>

namespace das {

namespace {

constexpr qreal kRowHeightLines = 5.0 / 3;

} // namespace

PathList::PathList(const QString &id, int visibleRowCount, const PathListTexts &texts,
                   QWidget *parent)
    : QWidget(parent),
      m_iconName(texts.iconName),
      m_list(new QListWidget)
{
    const QString capitalizedId = id.at(0).toUpper() + id.mid(1);
    setObjectName(id + u's');
    m_list->setObjectName(id + u"sList"_s);
    m_list->setAccessibleName(texts.accessibleName);
    setHelp(*m_list, texts.help);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setUniformItemSizes(true);
    m_list->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_list->setFixedHeight(visibleRowCount * Grid(this).lines(kRowHeightLines) +
                           2 * m_list->frameWidth());
    usePaleSelectionColour(*m_list);
    auto *layout = newLayout<QHBoxLayout>(this);
    layout->addWidget(m_list, 1);
    QPushButton *addButton = newButton(texts.addButtonText, u"add%1Button"_s.arg(capitalizedId));
    addButton->setAccessibleName(texts.addButtonAccessibleName);
    m_removeButton = newButton(tr("Re&move"), u"remove%1Button"_s.arg(capitalizedId));
    m_removeButton->setEnabled(false);
    auto *buttonLayout = newLayout<QVBoxLayout>(nullptr, 1.0 / 3);
    buttonLayout->addWidget(addButton);
    buttonLayout->addWidget(m_removeButton);
    buttonLayout->addStretch();
    layout->addLayout(buttonLayout);
    setFocusProxy(m_list);
    // Make this container focusable, because setTabOrder() would otherwise ignore it and the list
    // inside it.
    setFocusPolicy(Qt::StrongFocus);
    connect(addButton, &QPushButton::clicked, this, &PathList::addPathRequested);
    connect(m_removeButton, &QPushButton::clicked, this, &PathList::removeSelectedPaths);
    connect(m_list, &QListWidget::itemSelectionChanged, this,
            [this] { m_removeButton->setEnabled(!m_list->selectedItems().isEmpty()); });
    auto *deleteShortcut = new QShortcut(QKeySequence::Delete, m_list);
    deleteShortcut->setContext(Qt::WidgetShortcut);
    connect(deleteShortcut, &QShortcut::activated, this, &PathList::removeSelectedPaths);
}

QStringList PathList::paths() const
{
    QStringList paths;
    for (int i = 0; i < m_list->count(); ++i)
        paths.append(m_list->item(i)->text());
    return paths;
}

void PathList::setPaths(const QStringList &paths)
{
    if (paths == this->paths())
        return;
    m_list->clear();
    for (const QString &path : paths) {
        auto *item = new QListWidgetItem(path, m_list);
        if (!m_iconName.isEmpty())
            item->setIcon(icon(m_iconName));
        item->setToolTip(path);
        item->setSizeHint({0, Grid(this).lines(kRowHeightLines)});
    }
}

void PathList::removeSelectedPaths()
{
    const QList<QListWidgetItem *> selectedItems = m_list->selectedItems();
    if (selectedItems.isEmpty())
        return;
    qDeleteAll(selectedItems);
    m_removeButton->setEnabled(!m_list->selectedItems().isEmpty());
    emit pathsRemoved(paths());
}

} // namespace das
