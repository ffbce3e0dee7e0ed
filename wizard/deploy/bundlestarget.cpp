#include "deploy/bundlestarget.h"

#include "bundle/bundle.h"
#include "bundle/replacedsecrets.h"
#include "change/changecalculator.h"
#include "connections/connectiontests.h"
#include "review/plannedchanges.h"
#include "session/sessioninput.h"
#include "support/fileio.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/wrappingcheckbox.h"

#include <QCheckBox>
#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSettings>

#include <algorithm>

namespace das {

namespace {

QString sizeText(qint64 size)
{
    return QLocale().formattedDataSize(size, size < 1'000'000 ? 0 : 1, QLocale::DataSizeSIFormat);
}

/// The QSettings key that stores, for each plan file, the folder in which its node bundles were
/// last created.
const QString kBundleFoldersSettingsKey = u"write/writeFolderEdit"_s;

} // namespace

BundlesTarget::BundlesTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session,
                   {u"bundles"_s, tr("Node bund&les"), tr("One zip for each administrator.")})
{
    addFields();
}

QCheckBox *BundlesTarget::rareOption()
{
    return m_includeProductCheckBox;
}

void BundlesTarget::refresh()
{
    prefillOutputFolder();
    // The option "Include the whole product" copies entries directly from WSO2's zip file into each
    // bundle. It is therefore disabled if the user has chosen an unpacked folder instead.
    const QFileInfo source(session().resolvePath(plan().source));
    const bool isZip = !plan().source.isEmpty() && source.isFile();
    m_includeProductCheckBox->setEnabled(isZip);
    m_includeProductCheckBox->setLabel(
        isZip ? tr("Include the whole product (about %1 each)").arg(sizeText(source.size()))
              : tr("Include the whole product (requires the pack's zip)"));
}

QString BundlesTarget::reasonNotReady() const
{
    if (isProductPackMissing())
        return tr("Choose a product pack");
    if (!changes().error().message.isEmpty() || !changes().errorOfBundles().isEmpty())
        return tr("The bundles cannot be created yet");
    if (folder().isEmpty())
        return tr("Choose a folder");
    return QDir::isAbsolutePath(folder()) ? QString() : tr("Enter the full path of the folder");
}

QString BundlesTarget::question() const
{
    return tr("Create %n bundles for %1?", nullptr, count()).arg(session().name());
}

QList<CheckRow> BundlesTarget::checkRows()
{
    QList<CheckRow> rows;
    if (isProductPackMissing())
        rows.append({u"comparison"_s,
                     CheckRow::State::Error,
                     tr("Choose a product pack"),
                     tr("Bundles are created from the original files."),
                     {{tr("Go to %1").arg(stepTitle(u"start"_s)), u"goToStepButton"_s,
                       [this] { emit page().stepRequested(u"start"_s); }}}});
    else if (!changes().error().message.isEmpty())
        rows.append(rowForImpossibleComparison(tr("The bundles cannot be created yet")));
    else if (!changes().errorOfBundles().isEmpty())
        rows.append({u"comparison"_s, CheckRow::State::Error,
                     tr("The bundles cannot be created yet"), changes().errorOfBundles()});
    if (const QFileInfoList existing = existingBundles(); !existing.isEmpty())
        rows.append({u"replacedBundles"_s, CheckRow::State::Hint,
                     tr("%n bundles of %1 will be replaced", nullptr, int(existing.size()))
                         .arg(existing.first().lastModified().toString(u"yyyy-MM-dd HH:mm"_s))});
    return rows + rowsForUncontactedHosts(tr("Each bundle checks its own host."));
}

PackInspectionResults BundlesTarget::packs() const
{
    PackInspectionResults packs = packsBehindBundles(plan(), session().packs());
    packs.peers = changes().peersOfBundles();
    return packs;
}

Review BundlesTarget::review() const
{
    Review review = DeployTarget::review();
    for (const Risk risk : {Risk::KeyChange, Risk::OlderDriver, Risk::SharedDriver}) {
        if (changes().risksOfBundles().contains(risk))
            review.risks.append(risk);
    }
    return review;
}

/// Only the bundle of an imported node starts from its folder, and has that folder's passwords.
bool BundlesTarget::keepsPasswords(const Review &comparison) const
{
    return std::ranges::none_of(plan().nodes, [&comparison](const NodePlan &node) {
        return !node.wasImported() &&
               comparison.filesByNode.value(node.id).baseline == BaselineKind::Folder;
    });
}

QString BundlesTarget::nextButtonText(bool hasFailedTests) const
{
    if (hasFailedTests)
        return tr("&Create %n bundles anyway", nullptr, count());
    return tr("&Create %n bundles", nullptr, count());
}

void BundlesTarget::confirm(const std::function<void(bool)> &answer)
{
    const bool hasFilesNotFromThisPlan =
        containsForeignFiles(folder(), deploymentInputFromSession(session()), outputFileNames());
    m_foreignFileOverwritePolicy =
        hasFilesNotFromThisPlan ? ForeignExportPolicy::Replace : ForeignExportPolicy::Refuse;
    if (!hasFilesNotFromThisPlan)
        return answer(true);
    page().dialogs().confirm(
        tr("Replace files that this plan did not create?"),
        tr("%1 already contains such files. To keep them in place, choose another folder.")
                .arg(folder()) +
            u' ' + tr("Replaced files are kept, with ~ at the end of their names."),
        tr("&Replace files"), tr("Cancel"), answer);
}

void BundlesTarget::start()
{
    QVariantMap folders = QSettings().value(kBundleFoldersSettingsKey).toMap();
    folders.removeIf([](auto entry) { return !QFile::exists(entry.key()); });
    // Remember the output folder for the next time, keyed by the path of the plan file. This is not
    // possible for a plan that has not been saved yet.
    if (!session().filePath().isEmpty()) {
        m_prefilledOutputFolder = m_folder->text();
        folders.insert(session().filePath(), m_prefilledOutputFolder);
    }
    QSettings().setValue(kBundleFoldersSettingsKey, folders);
    const bool includesProductFiles =
        m_includeProductCheckBox->isChecked() && m_includeProductCheckBox->isEnabled();
    m_replacedSecrets = std::make_shared<QStringList>();
    m_readiness = ConnectionTests::of(session()).readiness(packs());
    startWriting([input = deploymentInputFromSession(session()), warnings = m_replacedSecrets,
                  path = folder(), readiness = m_readiness,
                  foreignExportPolicy = m_foreignFileOverwritePolicy,
                  kind = includesProductFiles ? BundleKind::WholePack : BundleKind::ChangedFiles](
                     const ProgressCallback &progress) {
        const SecretFingerprints earlierSecrets = readKnownSecretFingerprints(input, path);
        Result<QStringList> paths =
            writeBundles(input, path, progress, kind, foreignExportPolicy, readiness);
        *warnings = describeReplacedSecrets(earlierSecrets, path);
        return paths;
    });
}

QString BundlesTarget::progressHeadline(int completedCount) const
{
    return tr("Creating bundle %1 of %2: %3")
        .arg(completedCount + 1)
        .arg(count())
        .arg(plan().nodes.value(completedCount).id);
}

QString BundlesTarget::folder() const
{
    const QString path = m_folder->text().trimmed();
    return path.isEmpty() ? path : QDir::cleanPath(session().resolvePath(path));
}

void BundlesTarget::addFields()
{
    m_folder = new QLineEdit;
    m_folder->setObjectName(u"writeFolderEdit"_s);
    setHelp(*m_folder,
            tr("The files are created here, on this computer. They are not copied to the nodes."));
    QPushButton *chooseButton = newButton(tr("Choose..."), u"chooseFolderButton"_s);
    connect(chooseButton, &QPushButton::clicked, this, [this] {
        page().dialogs().chooseFolder(tr("Folder for the bundles"), methodDescription().id,
                                      [this](const QString &path) { m_folder->setText(path); });
    });
    connect(m_folder, &QLineEdit::textChanged, this, &DeployTarget::deploymentResultOutdated);
    m_includeProductCheckBox = new WrappingCheckBox(
        {}, u"wholePacksCheck"_s,
        tr("Each bundle contains the complete server, for hosts without a product pack."));
    connect(m_includeProductCheckBox, &QCheckBox::toggled, this,
            &DeployTarget::deploymentResultOutdated);
    m_fields = newFolderFieldRow(tr("Folder for the bundles"), m_folder, chooseButton);
}

/// Prefills the output folder with the one that was last used for this plan's bundles, or else with
/// a folder that is named after the plan.
void BundlesTarget::prefillOutputFolder()
{
    if (m_folder->text() != m_prefilledOutputFolder)
        return;
    const QString defaultBundleFolder = session().defaultPlanFolder() + u"/bundles"_s;
    const QVariantMap folders = QSettings().value(kBundleFoldersSettingsKey).toMap();
    m_prefilledOutputFolder = folders.value(session().filePath(), defaultBundleFolder).toString();
    const QSignalBlocker blocker(m_folder);
    if (m_folder->text() != m_prefilledOutputFolder) // Setting a text discards the selection.
        m_folder->setText(m_prefilledOutputFolder);
}

/// Returns the names to create in the output folder: "NODE.zip" for each node, and "cluster/".
QStringList BundlesTarget::outputFileNames() const
{
    QStringList names;
    for (const NodePlan &node : plan().nodes)
        names.append(node.id + u".zip"_s);
    return names.isEmpty() ? names : names << u"cluster/"_s;
}

QFileInfoList BundlesTarget::existingBundles() const
{
    QFileInfoList bundles;
    for (const NodePlan &node : plan().nodes) {
        if (const QFileInfo bundle(folder() + u'/' + node.id + u".zip"_s); bundle.exists())
            bundles.append(bundle);
    }
    return bundles;
}

bool BundlesTarget::isProductPackMissing() const
{
    return !QFileInfo::exists(session().resolvePath(plan().source)) && needsProductPack(plan());
}

void BundlesTarget::finishWriting(const Result<QStringList> &paths)
{
    if (paths)
        return emit finished(DeployPhase::Written, resultForBundles(*paths));
    if (isStopRequested())
        return emit finished(DeployPhase::Stopped, {tr("Stopped. Nothing was created"),
                                                    tr("The folder has not changed.")});
    emit finished(DeployPhase::Failed,
                  {.headline = tr("The bundles were not created"),
                   .problems = {{u"cause"_s, CheckRow::State::Error, paths.error().text()}},
                   .hasFailed = true});
}

DeployResult BundlesTarget::resultForBundles(const QStringList &paths) const
{
    QStringList sentences{
        tr("They are in %1. The zips contain passwords, so send them over a secure channel.")
            .arg(folder())};
    if (std::ranges::any_of(paths,
                            [](const QString &path) { return path.endsWith(kBackupCopySuffix); }))
        sentences.append(tr("Replaced files are kept, with ~ at the end of their names."));
    DeployResult result{tr("%n bundles are ready to hand over", nullptr, count()),
                        sentences.join(u' ')};
    for (const QString &warning : std::as_const(*m_replacedSecrets))
        result.problems.append({u"replacedSecret%1"_s.arg(result.problems.size()),
                                CheckRow::State::Warning, tr("Some nodes may refuse their bundle"),
                                warning});
    addHandover(
        result,
        remainingWork(*session().profile(), plan(), m_readiness, existingNodesOfPlan(plan())),
        folder() + u"/cluster/"_s + kRunbookFileName, [this](const NodePlan &node) {
            const QString name = node.id + u".zip"_s;
            return Chip{name, node.roles, folder() + u'/' + name};
        });
    return result;
}

} // namespace das
