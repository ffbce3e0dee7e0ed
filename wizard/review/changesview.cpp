#include "review/changesview.h"

#include "look/icons.h"
#include "review/changetree.h"
#include "review/changetreemodel.h"
#include "review/diffview.h"
#include "review/plannedchanges.h"
#include "widgets/controls.h"
#include "widgets/elidedlabel.h"
#include "widgets/fieldhelp.h"
#include "widgets/secondarylabel.h"
#include "widgets/wrappingrow.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QShortcut>
#include <QSplitter>
#include <QToolButton>

namespace das {

namespace {

constexpr qreal kTreeWidthChars = 37;

} // namespace

ChangesView::ChangesView(PlannedChanges &changes)
    : m_changes(changes),
      m_model(new ChangeTreeModel(this)),
      m_tree(new ChangeTree(*m_model))
{
    setObjectName(u"changesSplitter"_s);
    setAccessibleName(tr("Changes"));
    setChildrenCollapsible(false);
    setHandleWidth(Grid(this).lines(1.0 / 2));
    addWidget(createTreeSide());
    addWidget(createDiffSide());
    setStretchFactor(1, 1);
    setSizes({Grid(this).chars(kTreeWidthChars), Grid(this).chars(2 * kTreeWidthChars)});
    connect(&m_changes, &PlannedChanges::changed, this, &ChangesView::fillTree);
    auto *findShortcut = new QShortcut(QKeySequence::Find, this);
    connect(findShortcut, &QShortcut::activated, this, [this] {
        m_search->setFocus(Qt::ShortcutFocusReason);
        m_search->selectAll();
    });
    fillTree();
}

ChangesView::~ChangesView()
{
    // Child widgets emit signals during their destruction, when this object's members are already
    // gone.
    m_tree->selectionModel()->disconnect(this);
    m_diff->disconnect(this);
}

void ChangesView::goToNextChange(bool forward)
{
    const int next = m_diff->currentChange() + (forward ? 1 : -1);
    if (m_fileIndex >= 0 && next >= 0 && next < m_diff->changeCount())
        return m_diff->setCurrentChange(next);
    if (m_tree->goToNeighbourFile(m_nodeIndex, m_fileIndex, forward) && !forward)
        m_diff->setCurrentChange(m_diff->changeCount() - 1);
}

void ChangesView::hideEvent(QHideEvent *event)
{
    QSplitter::hideEvent(event);
    m_showPasswords->setChecked(false);
}

bool ChangesView::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_search && event->type() == QEvent::KeyPress) {
        const auto *key = static_cast<QKeyEvent *>(event);
        if (key->key() == Qt::Key_Escape && !m_search->text().isEmpty()) {
            m_search->clear();
            return true;
        }
        if (key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter) {
            m_tree->setFocus(Qt::ShortcutFocusReason);
            return true;
        }
    }
    return QSplitter::eventFilter(watched, event);
}

QWidget *ChangesView::createTreeSide()
{
    auto *side = new QWidget;
    auto *layout = newLayout<QVBoxLayout>(side);
    m_search = new QLineEdit;
    m_search->setObjectName(u"changesSearchEdit"_s);
    m_search->setPlaceholderText(tr("Find node, file, or value"));
    m_search->setAccessibleName(tr("Find node, file, or value"));
    setHelp(*m_search,
            tr("Filters the tree. Press Enter to go to the tree, or Escape to clear the filter."));
    m_search->setClearButtonEnabled(true);
    m_search->addAction(icon(u"search"_s), QLineEdit::LeadingPosition)
        ->setText(m_search->accessibleName());
    m_search->installEventFilter(this);
    connect(m_search, &QLineEdit::textChanged, m_tree, &ChangeTree::search);
    layout->addWidget(m_search);
    connect(m_tree->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &ChangesView::showCurrent);
    layout->addWidget(m_tree, 1);
    return side;
}

QWidget *ChangesView::createDiffSide()
{
    auto *side = new QWidget;
    auto *layout = newLayout<QVBoxLayout>(side, 1.0 / 3);
    auto *optionsRow = new WrappingRow(1);
    auto *groupingRow = newLayout<QHBoxLayout>();
    m_grouping = new QComboBox;
    m_grouping->setObjectName(u"changesGroupingCombo"_s);
    m_grouping->setAccessibleName(tr("Group by"));
    setHelp(*m_grouping, tr("Groups the changes by node or by file."));
    m_grouping->addItems({tr("Group by node"), tr("Group by file")});
    connect(m_grouping, &QComboBox::currentIndexChanged, this, &ChangesView::fillTree);
    m_lineCountLabel = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    m_lineCountLabel->setObjectName(u"changesCounts"_s);
    m_showPasswords = new QCheckBox(tr("Show pass&words"));
    m_showPasswords->setObjectName(u"showPasswordsCheck"_s);
    setHelp(*m_showPasswords, tr("Passwords are hidden again when you leave the page."));
    connect(m_showPasswords, &QCheckBox::toggled, this, &ChangesView::showFile);
    groupingRow->addWidget(m_grouping);
    groupingRow->addStretch();
    groupingRow->addWidget(m_lineCountLabel);
    optionsRow->addLayout(groupingRow, 1);
    optionsRow->addWidget(m_showPasswords);
    layout->addLayout(optionsRow);

    auto *fileRow = new QHBoxLayout;
    m_fileLabel = new ElidedLabel(1, ElidedLabel::TextColour::Text, QFont::DemiBold);
    m_fileLabel->setObjectName(u"changesFileLabel"_s);
    m_nodeLabel = new SecondaryLabel;
    m_nodeLabel->setWordWrap(false);
    m_positionLabel = new SecondaryLabel;
    m_positionLabel->setObjectName(u"changesPositionLabel"_s);
    m_positionLabel->setWordWrap(false);
    QToolButton *previousButton =
        newToolButton(u"up"_s, tr("Previous change (Shift+F8)"), u"previousChangeButton"_s);
    QToolButton *nextButton =
        newToolButton(u"down"_s, tr("Next change (F8)"), u"nextChangeButton"_s);
    QToolButton *copyButton =
        newToolButton(u"copy"_s, tr("Copy the changes in this file"), u"copyDiffButton"_s);
    connect(previousButton, &QToolButton::clicked, this, [this] { goToNextChange(false); });
    connect(nextButton, &QToolButton::clicked, this, [this] { goToNextChange(true); });
    connect(copyButton, &QToolButton::clicked, this, &ChangesView::copyDiff);
    fileRow->addWidget(m_fileLabel);
    fileRow->addWidget(m_nodeLabel);
    fileRow->addStretch();
    for (QWidget *widget :
         {static_cast<QWidget *>(m_positionLabel), static_cast<QWidget *>(previousButton),
          static_cast<QWidget *>(nextButton), static_cast<QWidget *>(copyButton)})
        fileRow->addWidget(widget);
    layout->addLayout(fileRow);

    m_diff = new DiffView;
    m_diff->setObjectName(u"changesDiff"_s);
    m_diff->setAccessibleName(tr("Changes in the file"));
    connect(m_diff, &DiffView::currentChangeChanged, this, &ChangesView::refreshPosition);
    layout->addWidget(m_diff, 1);
    return side;
}

void ChangesView::fillTree()
{
    const ClusterPreview &preview = m_changes.preview();
    const bool isByNode = m_grouping->currentIndex() == 0;
    m_nodeIndex = -1;
    m_fileIndex = -1;
    m_model->show(preview,
                  isByNode ? ChangeTreeModel::Grouping::ByNode : ChangeTreeModel::Grouping::ByFile);
    m_lineCountLabel->setText(tr("%n lines", nullptr, preview.lineCount()));
    m_tree->goToFirstFile();
    if (!m_tree->currentIndex().isValid())
        showFile();
}

void ChangesView::showCurrent(const QModelIndex &index)
{
    if (!index.isValid())
        return;
    const int node = index.data(ChangeTreeModel::NodeRole).toInt();
    const int file = index.data(ChangeTreeModel::FileRole).toInt();
    if (file < 0)
        return;
    if (node != m_nodeIndex || file != m_fileIndex) {
        m_nodeIndex = node;
        m_fileIndex = file;
        showFile();
    }
    if (const int line = index.data(ChangeTreeModel::LineRole).toInt(); line > 0)
        m_diff->goToLine(line);
}

void ChangesView::showFile()
{
    const QList<NodePreview> &nodes = m_changes.preview().nodes;
    if (m_nodeIndex < 0 || m_nodeIndex >= nodes.size()) {
        m_fileLabel->setText({});
        m_nodeLabel->clear();
        m_diff->show({});
        return;
    }
    const NodePreview &node = nodes[m_nodeIndex];
    const FilePreview &file = node.files[m_fileIndex];
    m_fileLabel->setText(file.change.path);
    m_nodeLabel->setText(tr("on %1").arg(node.nodeId));
    if (file.change.isBinary)
        return m_diff->showNote(file.change.isNew
                                    ? tr("This file is added. It is not text: %1.")
                                          .arg(locale().formattedDataSize(file.change.after.size()))
                                    : tr("This file is replaced. It is not text."));
    const int change = m_diff->currentChange();
    m_diff->show({m_showPasswords->isChecked() ? file.unmaskedDiff : file.masked.unified,
                  file.masked.addedLineCount, file.masked.removedLineCount});
    if (sender() == m_showPasswords && change > 0)
        m_diff->setCurrentChange(change);
}

void ChangesView::refreshPosition()
{
    m_positionLabel->setText(
        m_diff->changeCount() == 0
            ? QString()
            : tr("Change %1 of %2").arg(m_diff->currentChange() + 1).arg(m_diff->changeCount()));
}

void ChangesView::copyDiff() const
{
    if (m_nodeIndex < 0 || m_fileIndex < 0)
        return;
    // Passwords are always masked, because other programs can read the clipboard.
    const ClusterPreview &preview = m_changes.preview();
    QGuiApplication::clipboard()->setText(
        preview.nodes[m_nodeIndex].files[m_fileIndex].masked.unified);
}

} // namespace das
