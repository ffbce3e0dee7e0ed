#include "review/changespage.h"

#include "look/icons.h"
#include "review/changetree.h"
#include "review/changetreemodel.h"
#include "review/diffview.h"
#include "review/plannedchanges.h"
#include "steps/stepnames.h"
#include "widgets/controls.h"
#include "widgets/elidedlabel.h"
#include "widgets/emptystate.h"
#include "widgets/fieldhelp.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"
#include "widgets/wrappingrow.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QShortcut>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolButton>

namespace das {

namespace {

constexpr qreal kTreeWidth = 37;

} // namespace

ChangesPage::ChangesPage(PlanSession &session)
    : PlanPage(session, u"changes"_s,
               tr("All changes to the files of the nodes. Nothing has been deployed yet.")),
      m_changes(PlannedChanges::of(session)),
      m_model(new ChangeTreeModel(this)),
      m_tree(new ChangeTree(*m_model))
{
    m_splitter = new QSplitter;
    m_splitter->setObjectName(u"changesSplitter"_s);
    m_splitter->setAccessibleName(heading());
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setHandleWidth(Grid(this).lines(1.0 / 2));
    m_splitter->addWidget(treeSide());
    m_splitter->addWidget(diffSide());
    m_splitter->setStretchFactor(1, 1);
    m_splitter->setSizes({Grid(this).chars(kTreeWidth), Grid(this).chars(2 * kTreeWidth)});

    m_noticeHost = new QWidget;
    m_stack = new QStackedWidget;
    m_stack->addWidget(m_splitter);
    m_stack->addWidget(m_noticeHost);
    body()->addWidget(m_stack, 1);

    m_missing = new QWidget;
    m_missing->setObjectName(u"missingPasswords"_s);
    auto *row = newLayout<QHBoxLayout>(m_missing);
    row->addWidget(new StateIcon(u"hint"_s), 0, Qt::AlignTop);
    m_missingText = new QLabel;
    m_missingText->setObjectName(u"missingPasswordsText"_s);
    m_missingText->setWordWrap(true);
    row->addWidget(m_missingText, 1);
    body()->addWidget(m_missing);

    connect(&m_changes, &PlannedChanges::changed, this, [this] {
        if (isVisible()) {
            m_changes.request(); // if they are outdated
            showChanges();
        }
        emit statusChanged();
    });
    connect(&m_changes, &PlannedChanges::progressed, this, &ChangesPage::showProgress);
    connect(&session, &PlanSession::secretsChanged, this, [this] {
        if (isVisible())
            m_changes.request();
    });
    auto *find = new QShortcut(QKeySequence::Find, this);
    connect(find, &QShortcut::activated, this, [this] {
        m_search->setFocus(Qt::ShortcutFocusReason);
        m_search->selectAll();
    });
}

ChangesPage::~ChangesPage()
{
    // their last signals would reach a page that is half gone
    m_tree->selectionModel()->disconnect(this);
    m_diff->disconnect(this);
    m_changes.disconnect(this);
}

StepStatus ChangesPage::status() const
{
    switch (m_changes.state()) {
    case PlannedChanges::State::Outdated:
        return {.state = StepState::NotVisited};
    case PlannedChanges::State::Running:
        return {.summary = tr("Comparing"), .state = StepState::Running};
    case PlannedChanges::State::NotPossible:
        return {.summary = tr("Not available yet"),
                .state = plan().source.isEmpty() ? StepState::NotVisited : StepState::Warning};
    case PlannedChanges::State::Ready:
        break;
    }
    const ClusterPreview &preview = m_changes.preview();
    return {.summary = tr("%1 files on %2 nodes").arg(preview.files()).arg(preview.nodes.size())};
}

bool ChangesPage::goToNextItem(bool forward)
{
    if (m_changes.state() != PlannedChanges::State::Ready)
        return false;
    const int next = m_diff->currentChange() + (forward ? 1 : -1);
    if (m_fileIndex >= 0 && next >= 0 && next < m_diff->changeCount()) {
        m_diff->setCurrentChange(next);
        return true;
    }
    if (m_tree->goToNeighbourFile(m_nodeIndex, m_fileIndex, forward) && !forward)
        m_diff->setCurrentChange(m_diff->changeCount() - 1);
    return true;
}

QString ChangesPage::helpText() const
{
    return tr("The tree lists the changed files of each node, with the reason for each change. "
              "Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search. "
              "Passwords are hidden until you select Show passwords.");
}

void ChangesPage::load(const ClusterPlan & /*plan*/)
{
    m_changes.request();
    showChanges();
}

void ChangesPage::hideEvent(QHideEvent *event)
{
    PlanPage::hideEvent(event);
    m_showPasswords->setChecked(false);
}

bool ChangesPage::eventFilter(QObject *watched, QEvent *event)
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
    return PlanPage::eventFilter(watched, event);
}

QWidget *ChangesPage::treeSide()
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
            &ChangesPage::showCurrent);
    layout->addWidget(m_tree, 1);
    return side;
}

QWidget *ChangesPage::diffSide()
{
    auto *side = new QWidget;
    auto *layout = newLayout<QVBoxLayout>(side, 1.0 / 3);
    auto *top = new WrappingRow(1);
    auto *order = newLayout<QHBoxLayout>();
    m_grouping = new QComboBox;
    m_grouping->setObjectName(u"changesGroupingCombo"_s);
    m_grouping->setAccessibleName(tr("Group by"));
    setHelp(*m_grouping, tr("Groups the changes by node or by file."));
    m_grouping->addItems({tr("Group by node"), tr("Group by file")});
    connect(m_grouping, &QComboBox::currentIndexChanged, this, &ChangesPage::fillTree);
    m_counts = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    m_counts->setObjectName(u"changesCounts"_s);
    m_showPasswords = new QCheckBox(tr("Show pass&words"));
    m_showPasswords->setObjectName(u"showPasswordsCheck"_s);
    setHelp(*m_showPasswords, tr("Passwords are hidden again when you leave the page."));
    connect(m_showPasswords, &QCheckBox::toggled, this, &ChangesPage::showFile);
    order->addWidget(m_grouping);
    order->addStretch();
    order->addWidget(m_counts);
    top->addLayout(order, 1);
    top->addWidget(m_showPasswords);
    layout->addLayout(top);

    auto *head = new QHBoxLayout;
    m_file = new ElidedLabel(1, ElidedLabel::TextColour::Text, QFont::DemiBold);
    m_file->setObjectName(u"changesFileLabel"_s);
    m_on = new SecondaryLabel;
    m_on->setWordWrap(false);
    m_position = new SecondaryLabel;
    m_position->setObjectName(u"changesPositionLabel"_s);
    m_position->setWordWrap(false);
    QToolButton *up =
        newToolButton(u"up"_s, tr("Previous change (Shift+F8)"), u"previousChangeButton"_s);
    QToolButton *down = newToolButton(u"down"_s, tr("Next change (F8)"), u"nextChangeButton"_s);
    QToolButton *copy =
        newToolButton(u"copy"_s, tr("Copy the changes in this file"), u"copyDiffButton"_s);
    connect(up, &QToolButton::clicked, this, [this] { goToNextItem(false); });
    connect(down, &QToolButton::clicked, this, [this] { goToNextItem(true); });
    connect(copy, &QToolButton::clicked, this, &ChangesPage::copyDiff);
    head->addWidget(m_file);
    head->addWidget(m_on);
    head->addStretch();
    for (QWidget *widget : {static_cast<QWidget *>(m_position), static_cast<QWidget *>(up),
                            static_cast<QWidget *>(down), static_cast<QWidget *>(copy)})
        head->addWidget(widget);
    layout->addLayout(head);

    m_diff = new DiffView;
    m_diff->setObjectName(u"changesDiff"_s);
    m_diff->setAccessibleName(tr("Changes in the file"));
    connect(m_diff, &DiffView::currentChangeChanged, this, &ChangesPage::refreshPosition);
    layout->addWidget(m_diff, 1);
    return side;
}

void ChangesPage::showChanges()
{
    if (m_changes.state() == PlannedChanges::State::NotPossible)
        return showNotPossible();
    if (m_changes.state() == PlannedChanges::State::Ready)
        fillTree();
    else
        showProgress();
    m_stack->setCurrentWidget(m_splitter);
    showMissingPasswords();
}

void ChangesPage::showProgress()
{
    if (m_changes.state() == PlannedChanges::State::Running)
        m_counts->setText(tr("Comparing with the product pack: %1 of %2 nodes")
                              .arg(m_changes.progress())
                              .arg(session().plan().nodes.size()));
}

void ChangesPage::fillTree()
{
    const ClusterPreview &preview = m_changes.preview();
    const bool isByNode = m_grouping->currentIndex() == 0;
    m_nodeIndex = -1;
    m_fileIndex = -1;
    m_model->show(preview,
                  isByNode ? ChangeTreeModel::Grouping::ByNode : ChangeTreeModel::Grouping::ByFile);
    m_counts->setText(tr("%1 nodes, %2 files, %3 lines")
                          .arg(preview.nodes.size())
                          .arg(preview.files())
                          .arg(preview.lines()));
    m_tree->goToFirst();
    if (!m_tree->currentIndex().isValid())
        showFile();
}

void ChangesPage::showNotPossible()
{
    if (m_notice != nullptr) {
        m_notice->hide();
        m_notice->deleteLater(); // its button may be the one that was clicked
    }
    const Error &error = m_changes.error();
    auto *notice =
        new EmptyState(error.file.isEmpty() ? u"hint"_s : u"error"_s,
                       tr("The changes are not available yet"), error.text(), m_noticeHost);
    const QString step = m_changes.stepToFix();
    QPushButton *button = newButton(tr("Go to %1").arg(stepTitle(step)), u"goToCauseButton"_s);
    connect(button, &QPushButton::clicked, this, [this, step] { emit stepRequested(step); });
    notice->buttons()->addWidget(button);
    notice->show();
    m_notice = notice;
    m_stack->setCurrentWidget(m_noticeHost);
    m_missing->hide();
}

void ChangesPage::showMissingPasswords()
{
    const QStringList names = m_changes.missingPasswords();
    m_missing->setVisible(!names.isEmpty());
    if (names.size() == 1)
        m_missingText->setText(tr("Enter the %1 password on the Deploy page.").arg(names.first()));
    else if (!names.isEmpty())
        m_missingText->setText(tr("Enter the %1 passwords on the Deploy page.")
                                   .arg(locale().createSeparatedList(names)));
}

void ChangesPage::showCurrent(const QModelIndex &index)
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

void ChangesPage::showFile()
{
    const QList<NodePreview> &nodes = m_changes.preview().nodes;
    if (m_nodeIndex < 0 || m_nodeIndex >= nodes.size()) {
        m_file->setText({});
        m_on->clear();
        m_diff->show({});
        return;
    }
    const NodePreview &node = nodes[m_nodeIndex];
    const FilePreview &file = node.files[m_fileIndex];
    m_file->setText(file.path);
    m_on->setText(tr("on %1").arg(node.nodeId));
    if (file.isBinary)
        return m_diff->showNote(file.isNew ? tr("This file is added. It is not text: %1.")
                                                 .arg(locale().formattedDataSize(file.size))
                                           : tr("This file is replaced. It is not text."));
    const int change = m_diff->currentChange();
    m_diff->show(
        {m_showPasswords->isChecked() ? file.shown : file.masked, file.added, file.removed});
    if (sender() == m_showPasswords && change > 0)
        m_diff->setCurrentChange(change);
}

void ChangesPage::refreshPosition()
{
    m_position->setText(
        m_diff->changeCount() == 0
            ? QString()
            : tr("Change %1 of %2").arg(m_diff->currentChange() + 1).arg(m_diff->changeCount()));
}

void ChangesPage::copyDiff() const
{
    if (m_nodeIndex < 0 || m_fileIndex < 0)
        return;
    // always masked: a clipboard is no place for a password
    const ClusterPreview &preview = m_changes.preview();
    QGuiApplication::clipboard()->setText(preview.nodes[m_nodeIndex].files[m_fileIndex].masked);
}

} // namespace das
