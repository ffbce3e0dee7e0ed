#include "setup/product/packchoice.h"

#include "frame/look/icons.h"
#include "frame/session/background.h"
#include "frame/session/startplan.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/wrappingrow.h"
#include "setup/product/packview.h"

#include <QAction>
#include <QDir>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QUrl>
#include <QVBoxLayout>

using namespace std::chrono_literals;

namespace das {

namespace {

const QString kUndoMergeKeyForPackPath = u"source"_s;

} // namespace

PackChoice::PackChoice(PlanPage &page, PlanSession &session) : m_page(page), m_session(session)
{
    auto *column = newLayout<QVBoxLayout>(this, 0);
    column->addLayout(createPackPathRow());
    m_packView = new PackView;
    connect(m_packView, &PackView::productChosen, this, &PackChoice::setPlanProduct);
    connect(&m_inspectionWatcher, &QFutureWatcherBase::finished, this, [this] {
        if (!m_inspectionWatcher.isCanceled())
            onInspectionFinished(m_inspectionWatcher.result());
    });
    column->addWidget(m_packView);
    connect(&m_packWatcher, &FileWatcher::changed, this, [this] {
        startPackInspection();
        emit m_session.awaitedFileChanged();
    });
    m_typingDelayTimer.setSingleShot(true);
    m_typingDelayTimer.setInterval(300ms);
    connect(&m_typingDelayTimer, &QTimer::timeout, this, &PackChoice::inspectPackIfPathChanged);
    m_busyMessageDelayTimer.setSingleShot(true);
    m_busyMessageDelayTimer.setInterval(400ms);
    connect(&m_busyMessageDelayTimer, &QTimer::timeout, this,
            [this] { m_packView->showReadingPackMessage(m_inspectedPath); });
    connect(&session, &PlanSession::planReplaced, this, [this] { m_isOpeningPlan = true; });
    const auto onPlanChanged = [this] {
        if (!m_typingDelayTimer.isActive())
            inspectPackIfPathChanged();
        m_isOpeningPlan = false;
    };
    connect(&session, &PlanSession::planChanged, this, onPlanChanged);
    m_isOpeningPlan = !session.undoStack().canUndo();
    onPlanChanged();
}

StepStatus PackChoice::status() const
{
    const ProductProfile *profile = m_session.profile();
    const QString title = profile != nullptr ? profile->title : plan().product;
    if (m_inspectedPath.isEmpty() && !needsProductPack(plan()))
        return {.summary = title, .state = State::Passed};
    if (m_inspectedPath.isEmpty())
        return {.summary = tr("Choose a product pack"), .state = State::NotChecked};
    if (!m_packInspection)
        return {.summary = title, .state = State::Running};
    if (m_packInspection->profile == nullptr)
        return m_packInspection->status;
    if (m_packInspection->profile->id != plan().product)
        return {.summary = tr("Wrong pack version"), .state = State::Error};
    return {.summary = title, .state = State::Passed};
}

QString PackChoice::reasonNotReady() const
{
    if (!m_packInspection)
        return {};
    if (m_packInspection->profile != nullptr && m_packInspection->profile->id != plan().product)
        return tr("Choose a pack of the planned version");
    return m_packInspection->reasonNotReady;
}

void PackChoice::load(const ClusterPlan &plan)
{
    if (m_pathEdit->text() != plan.source) {
        const QSignalBlocker blocker(m_pathEdit);
        m_pathEdit->setText(plan.source);
    }
    if (!m_typingDelayTimer.isActive())
        inspectPackIfPathChanged();
    showPackInspectionStatus();
}

QLayout *PackChoice::createPackPathRow()
{
    m_pathEdit = new QLineEdit;
    m_pathEdit->setObjectName(u"sourceEdit"_s);
    setHelp(*m_pathEdit,
            tr("The product pack as downloaded, in the version that runs on the nodes."));
    // Disable drops, because the line edit would insert a dropped file's URL as text. The parent
    // widget then receives the drop and uses the file as the product pack.
    m_pathEdit->setAcceptDrops(false);
    m_statusIconAction = m_pathEdit->addAction(icon(u"ok"_s), QLineEdit::TrailingPosition);
    m_statusIconAction->setVisible(false);
    m_pathEdit->setPlaceholderText(tr("The zip or folder from WSO2"));
    m_pathEdit->setMinimumWidth(Grid(this).chars(24));
    connect(m_pathEdit, &QLineEdit::textChanged, this, &PackChoice::onPathTyped);
    connect(m_pathEdit, &QLineEdit::editingFinished, this, [this] {
        if (m_typingDelayTimer.isActive())
            inspectPackIfPathChanged();
        // Store the full path instead of "~/...", so that the plan still refers to the same pack
        // when another user opens it.
        if (plan().source.startsWith(u'~'))
            setPackPath(m_session.resolvePath(plan().source));
    });
    auto *buttons = newLayout<QHBoxLayout>();
    const auto addButton = [&](const QString &text, const QString &name,
                               void (PackChoice::*onClicked)()) {
        QPushButton *button = newButton(text, name);
        connect(button, &QPushButton::clicked, this, onClicked);
        buttons->addWidget(button, 0, Qt::AlignBottom);
    };
    addButton(tr("Choose &zip..."), u"chooseZipButton"_s, &PackChoice::chooseFile);
    addButton(tr("Choose folder..."), u"chooseFolderButton"_s, &PackChoice::chooseFolder);
    auto *row = new WrappingRow(1.0 / 2);
    row->addWidget(withLabelAbove(tr("Product &pack"), m_pathEdit), 1);
    row->addLayout(buttons);
    return row;
}

void PackChoice::chooseFile()
{
    m_page.dialogs().openFile(tr("Choose the product pack"), tr("Zip files (*.zip);;All files (*)"),
                              u"packs"_s, [this](const QString &path) { choosePack(path); });
}

void PackChoice::chooseFolder()
{
    m_page.dialogs().chooseFolder(tr("Choose the folder of the product pack"), u"packs"_s,
                                  [this](const QString &path) { choosePack(path); });
}

void PackChoice::choosePack(const QString &path)
{
    m_session.endUndoMerging();
    m_inspectedPath.clear(); // Force a new inspection, even if the path is unchanged.
    setPackPath(QDir::cleanPath(path));
    inspectPackIfPathChanged();
    m_pathEdit->setFocus(Qt::OtherFocusReason);
}

void PackChoice::onPathTyped(const QString &text)
{
    const QUrl url(text);
    m_typingDelayTimer.start();
    setPackPath(url.isLocalFile() ? url.toLocalFile() : text);
    // The verdict on the previous path must neither disable Next nor let the new one pass.
    if (!std::exchange(m_inspectedPath, {}).isEmpty())
        startPackInspection();
}

void PackChoice::setPackPath(const QString &path)
{
    m_session.update(
        tr("choice of the product pack"), [&](ClusterPlan &plan) { plan.source = path; },
        kUndoMergeKeyForPackPath);
}

void PackChoice::inspectPackIfPathChanged()
{
    m_typingDelayTimer.stop();
    const QString path = m_session.resolvePath(plan().source);
    if (path == m_inspectedPath)
        return;
    m_inspectedPath = path;
    m_shouldUseDetectedProduct = !m_isOpeningPlan;
    startPackInspection();
}

void PackChoice::startPackInspection()
{
    m_packWatcher.watch(m_inspectedPath);
    m_packInspection.reset();
    m_session.inspectedFiles().setProductPack(std::nullopt);
    m_shownPackPathAndProductId.clear();
    m_inspectionWatcher.setFuture({}); // Discard the result of an inspection that is still running.
    if (m_inspectedPath.isEmpty()) {
        m_busyMessageDelayTimer.stop();
        showPackInspectionStatus();
    } else {
        m_busyMessageDelayTimer.start();
        m_inspectionWatcher.setFuture(runInBackground(
            inspectPack, m_inspectedPath, m_shouldUseDetectedProduct ? QString() : plan().product));
    }
    emit m_page.statusChanged();
}

void PackChoice::onInspectionFinished(const PackInspection &inspection)
{
    m_busyMessageDelayTimer.stop();
    m_packInspection = inspection;
    if (inspection.profile != nullptr)
        m_packWatcher.watch({});
    if (m_shouldUseDetectedProduct && inspection.profile != nullptr) {
        setPlanProduct(inspection.profile->id);
        m_session.endUndoMerging();
        m_shouldUseDetectedProduct = false;
    }
    m_session.inspectedFiles().setProductPack(inspection.result);
    showPackInspectionStatus();
    emit m_page.statusChanged();
}

void PackChoice::setPlanProduct(const QString &id)
{
    m_session.update(
        tr("choice of the product pack"), [&id](ClusterPlan &plan) { changeProduct(plan, id); },
        kUndoMergeKeyForPackPath);
    if (!m_packInspection.value().candidateProductIds.isEmpty()) {
        m_shouldUseDetectedProduct = false;
        startPackInspection();
    }
}

void PackChoice::showPackInspectionStatus()
{
    m_statusIconAction->setVisible(m_packInspection.has_value());
    if (m_packInspection) {
        const bool isRecognised = m_packInspection->profile != nullptr;
        const bool isPackFileMissing = !m_packInspection->result;
        m_statusIconAction->setIcon(icon(isRecognised        ? u"ok"_s
                                         : isPackFileMissing ? u"warning"_s
                                                             : u"error"_s));
        m_statusIconAction->setText(isRecognised ? tr("Detected pack")
                                                 : m_packInspection->problem.message);
        m_pathEdit->setAccessibleDescription(m_statusIconAction->text());
    }
    updatePackView();
}

QList<Issue> PackChoice::packIssues() const
{
    QList<Issue> packIssues = m_session.issues().ofSettings({u"source"_s});
    // PackView has its own row for a pack of another product.
    packIssues.removeIf([](const Issue &issue) { return issue.has(IssueFlag::OtherProduct); });
    return packIssues;
}

void PackChoice::updatePackView()
{
    const QString packPathAndProductId = m_packInspection ? m_inspectedPath + u' ' + plan().product
                                         : m_inspectedPath.isEmpty() ? u"-"_s
                                                                     : QString();
    if (packPathAndProductId == m_shownPackPathAndProductId)
        return;
    m_shownPackPathAndProductId = packPathAndProductId;
    if (m_packInspection)
        m_packView->showInspection(*m_packInspection, plan().product, packIssues());
    else if (m_inspectedPath.isEmpty())
        m_packView->clear();
}

} // namespace das
