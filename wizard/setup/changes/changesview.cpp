#include "setup/changes/changesview.h"

#include "frame/look/icons.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/elidedlabel.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/wrappingrow.h"
#include "setup/changes/changetree.h"
#include "setup/changes/changetreemodel.h"
#include "setup/changes/diffview.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QShortcut>
#include <QToolButton>

namespace das {

namespace {

constexpr qreal kTreeWidthChars = 37;

} // namespace

ChangesView::ChangesView() : m_model(new ChangeTreeModel(this)), m_tree(new ChangeTree(*m_model))
{
    setObjectName(u"changesSplitter"_s);
    setAccessibleName(tr("Changes"));
    setChildrenCollapsible(false);
    setHandleWidth(Grid(this).lines(1.0 / 2));
    addWidget(createTreePane());
    addWidget(createDiffPane());
    setStretchFactor(1, 1);
    setSizes({Grid(this).chars(kTreeWidthChars), Grid(this).chars(2 * kTreeWidthChars)});
    auto *findShortcut = new QShortcut(QKeySequence::Find, this);
    connect(findShortcut, &QShortcut::activated, this, [this] {
        m_searchEdit->setFocus(Qt::ShortcutFocusReason);
        m_searchEdit->selectAll();
    });
    populateChangeTree();
}

ChangesView::~ChangesView()
{
    // Disconnect from the child widgets now. They emit signals while they are destroyed, which
    // would call slots of this object after its members have been destroyed.
    m_tree->selectionModel()->disconnect(this);
    m_diffView->disconnect(this);
}

void ChangesView::setDiffs(const ReviewDiffs &diffs)
{
    m_diffs = diffs;
    populateChangeTree();
}

void ChangesView::goToNextChange(bool forward)
{
    const int next = m_diffView->currentHunkIndex() + (forward ? 1 : -1);
    if (m_selectedFileIndex >= 0 && next >= 0 && next < m_diffView->changeCount())
        return m_diffView->setCurrentHunkIndex(next);
    if (m_tree->selectAdjacentFile(m_selectedNodeIndex, m_selectedFileIndex, forward) && !forward)
        m_diffView->setCurrentHunkIndex(m_diffView->changeCount() - 1);
}

void ChangesView::hideEvent(QHideEvent *event)
{
    QSplitter::hideEvent(event);
    m_showPasswordsCheckBox->setChecked(false);
}

bool ChangesView::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_searchEdit && event->type() == QEvent::KeyPress) {
        const auto *key = static_cast<QKeyEvent *>(event);
        if (key->key() == Qt::Key_Escape && !m_searchEdit->text().isEmpty()) {
            m_searchEdit->clear();
            return true;
        }
        if (key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter) {
            m_tree->setFocus(Qt::ShortcutFocusReason);
            return true;
        }
    }
    return QSplitter::eventFilter(watched, event);
}

QWidget *ChangesView::createTreePane()
{
    auto *pane = new QWidget;
    auto *layout = newLayout<QVBoxLayout>(pane);
    m_searchEdit = new QLineEdit;
    m_searchEdit->setObjectName(u"changesSearchEdit"_s);
    m_searchEdit->setPlaceholderText(tr("Find node, file, or value"));
    m_searchEdit->setAccessibleName(tr("Find node, file, or value"));
    setHelp(*m_searchEdit,
            tr("Filters the tree. Press Enter to go to the tree, or Escape to clear the filter."));
    m_searchEdit->setClearButtonEnabled(true);
    m_searchEdit->addAction(icon(u"search"_s), QLineEdit::LeadingPosition)
        ->setText(m_searchEdit->accessibleName());
    m_searchEdit->installEventFilter(this);
    connect(m_searchEdit, &QLineEdit::textChanged, m_tree, &ChangeTree::search);
    layout->addWidget(m_searchEdit);
    connect(m_tree->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &ChangesView::showDiffForTreeRow);
    layout->addWidget(m_tree, 1);
    return pane;
}

QWidget *ChangesView::createDiffPane()
{
    auto *pane = new QWidget;
    auto *layout = newLayout<QVBoxLayout>(pane, 1.0 / 3);
    auto *optionsRow = new WrappingRow(1);
    auto *groupByLayout = newLayout<QHBoxLayout>();
    m_groupByComboBox = new QComboBox;
    m_groupByComboBox->setObjectName(u"changesGroupingCombo"_s);
    m_groupByComboBox->setAccessibleName(tr("Group by"));
    setHelp(*m_groupByComboBox, tr("Groups the changes by node or by file."));
    m_groupByComboBox->addItems({tr("Group by node"), tr("Group by file")});
    connect(m_groupByComboBox, &QComboBox::currentIndexChanged, this,
            &ChangesView::populateChangeTree);
    m_changedLineCountLabel = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    m_changedLineCountLabel->setObjectName(u"changesCounts"_s);
    m_showPasswordsCheckBox = new QCheckBox(tr("Show passw&ords"));
    m_showPasswordsCheckBox->setObjectName(u"showPasswordsCheck"_s);
    setHelp(*m_showPasswordsCheckBox, tr("Passwords are hidden again when you leave the page."));
    connect(m_showPasswordsCheckBox, &QCheckBox::toggled, this, &ChangesView::showSelectedFileDiff);
    groupByLayout->addWidget(m_groupByComboBox);
    groupByLayout->addStretch();
    groupByLayout->addWidget(m_changedLineCountLabel);
    optionsRow->addLayout(groupByLayout, 1);
    optionsRow->addWidget(m_showPasswordsCheckBox);
    layout->addLayout(optionsRow);

    auto *fileHeaderLayout = new QHBoxLayout;
    m_fileLabel = new ElidedLabel(1, ElidedLabel::TextColour::Text, QFont::DemiBold);
    m_fileLabel->setObjectName(u"changesFileLabel"_s);
    m_nodeLabel = new SecondaryLabel;
    m_nodeLabel->setWordWrap(false);
    m_hunkPositionLabel = new SecondaryLabel;
    m_hunkPositionLabel->setObjectName(u"changesPositionLabel"_s);
    m_hunkPositionLabel->setWordWrap(false);
    QToolButton *previousButton =
        newToolButton(u"up"_s, tr("Previous change (Shift+F8)"), u"previousChangeButton"_s);
    QToolButton *nextButton =
        newToolButton(u"down"_s, tr("Next change (F8)"), u"nextChangeButton"_s);
    QToolButton *copyButton =
        newToolButton(u"copy"_s, tr("Copy the changes in this file"), u"copyDiffButton"_s);
    connect(previousButton, &QToolButton::clicked, this, [this] { goToNextChange(false); });
    connect(nextButton, &QToolButton::clicked, this, [this] { goToNextChange(true); });
    connect(copyButton, &QToolButton::clicked, this, &ChangesView::copyDiff);
    fileHeaderLayout->addWidget(m_fileLabel);
    fileHeaderLayout->addWidget(m_nodeLabel);
    fileHeaderLayout->addStretch();
    for (QWidget *widget : QWidgetList{m_hunkPositionLabel, previousButton, nextButton, copyButton})
        fileHeaderLayout->addWidget(widget);
    layout->addLayout(fileHeaderLayout);

    m_diffView = new DiffView;
    m_diffView->setObjectName(u"changesDiff"_s);
    m_diffView->setAccessibleName(tr("Changes in the file"));
    connect(m_diffView, &DiffView::currentHunkChanged, this, &ChangesView::updateHunkPositionLabel);
    layout->addWidget(m_diffView, 1);
    return pane;
}

void ChangesView::populateChangeTree()
{
    const bool isGroupedByNode = m_groupByComboBox->currentIndex() == 0;
    m_selectedNodeIndex = -1;
    m_selectedFileIndex = -1;
    m_model->show(m_diffs, isGroupedByNode ? ChangeTreeModel::Grouping::ByNode
                                           : ChangeTreeModel::Grouping::ByFile);
    m_changedLineCountLabel->setText(tr("%n lines", nullptr, m_diffs.lineCount()));
    m_tree->goToFirstFile();
    if (!m_tree->currentIndex().isValid())
        showSelectedFileDiff();
}

void ChangesView::showDiffForTreeRow(const QModelIndex &index)
{
    if (!index.isValid())
        return;
    const int node = index.data(ChangeTreeModel::NodeRole).toInt();
    const int file = index.data(ChangeTreeModel::FileRole).toInt();
    if (file < 0)
        return;
    if (node != m_selectedNodeIndex || file != m_selectedFileIndex) {
        m_selectedNodeIndex = node;
        m_selectedFileIndex = file;
        showSelectedFileDiff();
    }
    if (const int line = index.data(ChangeTreeModel::LineRole).toInt(); line > 0)
        m_diffView->goToLine(line);
}

void ChangesView::showSelectedFileDiff()
{
    const QList<NodeDiffs> &nodes = m_diffs.nodes;
    if (m_selectedNodeIndex < 0 || m_selectedNodeIndex >= nodes.size()) {
        m_fileLabel->setText({});
        m_nodeLabel->clear();
        m_diffView->show({});
        return;
    }
    const NodeDiffs &node = nodes[m_selectedNodeIndex];
    const FilePreview &file = node.files[m_selectedFileIndex];
    m_fileLabel->setText(file.change.path);
    m_nodeLabel->setText(tr("on %1").arg(node.nodeId));
    if (file.change.isBinary && file.change.isDeleted() && !file.change.changes.isEmpty())
        return m_diffView->showNote(tr("This file is moved into the backup."));
    if (file.change.isBinary)
        return m_diffView->showNote(
            file.change.isNew ? tr("This file is added. It is not text: %1.")
                                    .arg(locale().formattedDataSize(file.change.after.size()))
                              : tr("This file is replaced. It is not text."));
    if (const auto &copied = file.change.copiedFile; copied && copied->bytes == file.change.after)
        return m_diffView->showNote(
            tr("This file is copied from %1 without a change.").arg(copied->peerId));
    const int change = m_diffView->currentHunkIndex();
    m_diffView->show(m_showPasswordsCheckBox->isChecked()
                         ? unifiedDiff(node.nodeId, file.change, PasswordVisibility::Shown)
                         : file.maskedDiff);
    if (sender() == m_showPasswordsCheckBox && change > 0)
        m_diffView->setCurrentHunkIndex(change);
}

void ChangesView::updateHunkPositionLabel()
{
    m_hunkPositionLabel->setText(m_diffView->changeCount() == 0
                                     ? QString()
                                     : tr("Change %1 of %2")
                                           .arg(m_diffView->currentHunkIndex() + 1)
                                           .arg(m_diffView->changeCount()));
}

void ChangesView::copyDiff() const
{
    if (m_selectedNodeIndex < 0 || m_selectedFileIndex < 0)
        return;
    // Copy the diff with masked passwords even if the view shows them, because other programs can
    // read the clipboard.
    QGuiApplication::clipboard()->setText(
        m_diffs.nodes[m_selectedNodeIndex].files[m_selectedFileIndex].maskedDiff.unified);
}

} // namespace das
