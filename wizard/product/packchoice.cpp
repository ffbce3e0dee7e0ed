#include "product/packchoice.h"

#include "export/samplepackzip.h"
#include "look/icons.h"
#include "product/packview.h"
#include "session/startplan.h"
#include "steps/stepstatus.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/wrappingrow.h"

#include <QAction>
#include <QDir>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QStandardPaths>
#include <QUrl>
#include <QVBoxLayout>
#include <QtConcurrentRun>

using namespace std::chrono_literals;

namespace das {

namespace {

const QString kMergeKey = u"source"_s;

} // namespace

PackChoice::PackChoice(PlanPage &page, PlanSession &session) : m_page(page), m_session(session)
{
    auto *column = newLayout<QVBoxLayout>(this, 0);
    column->addLayout(newPathRow());
    m_view = new PackView;
    connect(m_view, &PackView::productChosen, this, &PackChoice::adoptProduct);
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] {
        if (!m_watcher.isCanceled())
            inspected(m_watcher.result());
    });
    column->addWidget(m_view);
    m_typing.setSingleShot(true);
    m_typing.setInterval(300ms);
    connect(&m_typing, &QTimer::timeout, this, &PackChoice::followSource);
    m_reading.setSingleShot(true);
    m_reading.setInterval(400ms);
    connect(&m_reading, &QTimer::timeout, this, [this] { m_view->showReading(m_wanted); });
    connect(&session, &PlanSession::planReplaced, this, [this] { m_isOpening = true; });
    const auto follow = [this] {
        if (!m_typing.isActive())
            followSource();
        m_isOpening = false;
    };
    connect(&session, &PlanSession::planChanged, this, follow);
    m_isOpening = !session.undoStack().canUndo();
    follow();
}

StepStatus PackChoice::status() const
{
    const ProductProfile *profile = m_session.profile();
    const QString title = profile != nullptr ? profile->title : plan().product;
    if (m_wanted.isEmpty() && !needsPack(plan()))
        return {.summary = title, .state = StepState::Complete};
    if (m_wanted.isEmpty())
        return {.summary = tr("Choose a product pack"), .state = StepState::NotVisited};
    if (!m_inspection)
        return {.summary = title, .state = StepState::Running};
    if (m_inspection->profile == nullptr)
        return m_inspection->status;
    if (m_inspection->profile->id != plan().product)
        return {.summary = tr("Wrong pack version"), .state = StepState::Error};
    return {.summary = title, .state = StepState::Complete};
}

QString PackChoice::reasonNotReady() const
{
    if (!m_inspection)
        return m_wanted.isEmpty() ? QString() : tr("Reading the product pack");
    if (m_inspection->profile != nullptr && m_inspection->profile->id != plan().product)
        return tr("Choose a pack of the planned version");
    return m_inspection->reasonNotReady;
}

void PackChoice::load(const ClusterPlan &plan)
{
    if (m_path->text() != plan.source) {
        const QSignalBlocker blocker(m_path);
        m_path->setText(plan.source);
    }
    if (!m_typing.isActive())
        followSource();
    showState();
}

QLayout *PackChoice::newPathRow()
{
    m_path = new QLineEdit;
    m_path->setObjectName(u"sourceEdit"_s);
    setHelp(*m_path, tr("The product pack as downloaded, in the version that runs on the nodes."));
    m_path->setAcceptDrops(false); // a drop is a new pack, not more text
    m_sign = m_path->addAction(icon(u"ok"_s), QLineEdit::TrailingPosition);
    m_sign->setVisible(false);
    m_path->setPlaceholderText(tr("The zip or folder from WSO2"));
    m_path->setMinimumWidth(Grid(this).chars(24));
    connect(m_path, &QLineEdit::textChanged, this, &PackChoice::pathWasTyped);
    connect(m_path, &QLineEdit::editingFinished, this, [this] {
        if (m_typing.isActive())
            followSource();
        if (plan().source.startsWith(u'~')) // the plan may be read by another account
            setSource(m_session.resolved(plan().source));
    });
    auto *label = new QLabel(tr("Product &pack"));
    label->setBuddy(m_path);
    auto *field = newLayout<QHBoxLayout>(nullptr, 2.0 / 3);
    field->addWidget(label);
    field->addWidget(m_path, 1);
    auto *buttons = newLayout<QHBoxLayout>();
    const auto addButton = [&](const QString &text, const QString &name,
                               void (PackChoice::*act)()) {
        QPushButton *button = newButton(text, name);
        connect(button, &QPushButton::clicked, this, act);
        buttons->addWidget(button);
        return button;
    };
    addButton(tr("Choose &zip..."), u"chooseZipButton"_s, &PackChoice::chooseFile);
    addButton(tr("Choose folder..."), u"chooseFolderButton"_s, &PackChoice::chooseFolder);
    m_sample = addButton(tr("Use sample"), u"samplePackButton"_s, &PackChoice::useSamplePack);
    m_sample->setToolTip(tr("To try DAS Setup without a product pack, use the sample pack."));
    auto *row = new WrappingRow(1.0 / 2);
    row->addLayout(field, 1);
    row->addLayout(buttons);
    return row;
}

void PackChoice::chooseFile()
{
    m_page.dialogs().openFile(tr("Choose the product pack"), tr("Zip files (*.zip);;All files (*)"),
                              u"packs"_s, [this](const QString &path) { choose(path); });
}

void PackChoice::chooseFolder()
{
    m_page.dialogs().chooseFolder(tr("Choose the folder of the product pack"), u"packs"_s,
                                  [this](const QString &path) { choose(path); });
}

void PackChoice::useSamplePack()
{
    const QString folder = m_session.filePath().isEmpty()
                               ? QStandardPaths::writableLocation(QStandardPaths::AppDataLocation)
                               : QFileInfo(m_session.filePath()).absolutePath();
    const Result<QString> path = writeSamplePack(folder);
    if (path)
        choose(*path);
    else
        m_page.dialogs().showError(tr("Cannot create the sample pack"), path.error());
}

void PackChoice::choose(const QString &path)
{
    m_session.endMerge();
    m_wanted.clear(); // read it again, even if it is the same path
    setSource(QDir::cleanPath(path));
    followSource();
    m_path->setFocus(Qt::OtherFocusReason);
}

void PackChoice::pathWasTyped(const QString &text)
{
    const QUrl url(text);
    m_typing.start();
    setSource(url.isLocalFile() ? url.toLocalFile() : text);
}

void PackChoice::setSource(const QString &path)
{
    m_session.update(
        tr("choice of the product pack"), [&](ClusterPlan &plan) { plan.source = path; },
        kMergeKey);
}

void PackChoice::followSource()
{
    m_typing.stop();
    const QString path = m_session.resolved(plan().source);
    if (path == m_wanted)
        return;
    m_wanted = path;
    m_mayAdopt = !m_isOpening;
    inspect();
}

void PackChoice::inspect()
{
    m_inspection.reset();
    m_session.setSourceSurvey(std::nullopt);
    m_shown.clear();
    m_watcher.setFuture({}); // what is read of another path is dropped
    if (m_wanted.isEmpty()) {
        m_reading.stop();
        showState();
    } else {
        m_reading.start();
        m_watcher.setFuture(
            QtConcurrent::run(inspectPack, m_wanted, m_mayAdopt ? QString() : plan().product));
    }
    emit m_page.statusChanged();
}

void PackChoice::inspected(const PackInspection &inspection)
{
    m_reading.stop();
    m_inspection = inspection;
    if (m_mayAdopt && inspection.profile != nullptr) {
        adoptProduct(inspection.profile->id);
        m_session.endMerge();
        m_mayAdopt = false;
    }
    m_session.setSourceSurvey(inspection.survey);
    showState();
    emit m_page.statusChanged();
}

void PackChoice::adoptProduct(const QString &id)
{
    m_session.update(
        tr("choice of the product pack"), [&id](ClusterPlan &plan) { changeProduct(plan, id); },
        kMergeKey);
    if (!m_inspection->candidates.isEmpty()) {
        m_mayAdopt = false;
        inspect();
    }
}

void PackChoice::showState()
{
    m_sign->setVisible(m_inspection.has_value());
    if (m_inspection) {
        const bool isRecognised = m_inspection->profile != nullptr;
        const bool isMissing = !m_inspection->survey;
        m_sign->setIcon(icon(isRecognised ? u"ok"_s : isMissing ? u"warning"_s : u"error"_s));
        m_sign->setText(isRecognised ? tr("Detected pack") : m_inspection->problem.message);
        m_path->setAccessibleDescription(m_sign->text());
    }
    showPack();
    m_sample->setVisible(m_inspection ? !m_inspection->survey : m_wanted.isEmpty());
}

QList<Issue> PackChoice::notices() const
{
    QList<Issue> notices = m_session.issuesUnder({u"source"_s});
    // The panel for a pack of another version has the way out in it.
    notices.removeIf([](const Issue &issue) { return issue.id == "pack.product"_L1; });
    return notices;
}

void PackChoice::showPack()
{
    const QString shown = m_inspection         ? m_wanted + u' ' + plan().product
                          : m_wanted.isEmpty() ? u"-"_s
                                               : QString();
    if (shown == m_shown)
        return;
    m_shown = shown;
    if (m_inspection)
        m_view->showInspection(*m_inspection, plan().product, notices());
    else if (m_wanted.isEmpty())
        m_view->clear();
}

} // namespace das
