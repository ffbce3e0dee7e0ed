#include "deploy/bundlestarget.h"

#include "export/bundle.h"
#include "product/jarbutton.h"
#include "review/plannedchanges.h"
#include "support/fileio.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/plantable.h"
#include "widgets/reader.h"

#include <QCheckBox>
#include <QDateTime>
#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QGridLayout>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSettings>
#include <QTextBrowser>

#include <algorithm>

namespace das {

namespace {

qint64 sizeOf(const QString &path)
{
    if (!QFileInfo(path).isDir())
        return QFileInfo(path).size();
    qint64 sum = 0;
    QDirIterator files(path, QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        files.next();
        sum += files.fileInfo().size();
    }
    return sum;
}

QString sizeText(qint64 size)
{
    return QLocale().formattedDataSize(size, size < 1'000'000 ? 0 : 1, QLocale::DataSizeSIFormat);
}

/// Returns the state of a bundle that has not been created yet.
QString placeText(const QFileInfo &info)
{
    if (!info.exists())
        return BundlesTarget::tr("new");
    const QDateTime time = info.lastModified();
    const bool isToday = time.date() == QDate::currentDate();
    return BundlesTarget::tr("replaces the one from %1")
        .arg(isToday ? time.time().toString(u"HH:mm"_s) : time.date().toString(Qt::ISODate));
}

/// The settings key of a map from plan files to the folders of their last bundles.
const QString kBundleFoldersKey = u"write/writeFolderEdit"_s;

} // namespace

BundlesTarget::BundlesTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session,
                   {u"bundles"_s, tr("Node bund&les"),
                    tr("Creates one zip per node, for someone else to install.")}),
      m_model(new DeployModel(
          tr("Bundle"), {{.title = tr("Size"), .text = &DeployRow::last, .isNumber = true}}, this)),
      m_fields(new QWidget),
      m_table(newReadOnlyTable(m_model, u"bundlesTable"_s, tr("Bundles"), {30, 30, 14},
                               DeployModel::StateColumn))
{
    addFields();
}

void BundlesTarget::refresh()
{
    proposeFolder();
    showPlannedRows();
    // Whole packs are copied from the zip without unpacking it, which a folder does not allow.
    const QFileInfo source(session().resolvePath(plan().source));
    const bool isZip = !plan().source.isEmpty() && source.isFile();
    m_wholePack->setEnabled(isZip);
    m_wholePack->setText(
        isZip ? tr("Include the whole product (%1 each)").arg(sizeText(source.size()))
              : tr("Include the whole product (requires the pack's zip)"));
}

QString BundlesTarget::reasonNotReady() const
{
    if (lacksPack())
        return tr("Choose a product pack");
    if (changes().state() == PlannedChanges::State::NotPossible)
        return tr("The bundles cannot be created yet");
    if (folder().isEmpty())
        return tr("Choose a folder");
    return QDir::isAbsolutePath(folder()) ? QString() : tr("Enter the full path of the folder");
}

DeployMessage BundlesTarget::ready() const
{
    if (lacksPack())
        return {u"hint"_s, tr("Choose a product pack"),
                tr("Bundles are created from the original files."), tr("&Show")};
    if (changes().state() == PlannedChanges::State::NotPossible)
        return {u"error"_s, tr("The bundles cannot be created yet"), changes().error().text(),
                tr("&Show")};
    return {{},
            tr("%n bundles and the cluster folder will be created", nullptr, count()),
            tr("Bundles contain passwords. Share them only over a secure channel.")};
}

void BundlesTarget::remedy()
{
    emit page().stepRequested(lacksPack() ? u"start"_s : changes().stepToFix());
}

/// Shows the runbook that was created with the bundles.
void BundlesTarget::alternative()
{
    const Result<QByteArray> text = readFile(folder() + u"/cluster/RUNBOOK.md"_s);
    if (!text)
        return page().dialogs().showError(tr("Cannot open the runbook"), text.error());
    openTextViewer(page().window(), tr("Runbook"))->setMarkdown(QString::fromUtf8(*text));
}

QString BundlesTarget::action() const
{
    return tr("&Create %n bundles", nullptr, count());
}

QString BundlesTarget::countText(int n) const
{
    return tr("%n bundles", nullptr, n);
}

void BundlesTarget::confirm(const std::function<void(bool)> &answer)
{
    const bool mustAsk = containsForeignFiles(folder(), workOf(session()), entryNames());
    m_otherPlan = mustAsk ? OtherPlanFiles::Replace : OtherPlanFiles::Refuse;
    if (!mustAsk)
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
    QVariantMap folders = QSettings().value(kBundleFoldersKey).toMap();
    folders.removeIf([](auto entry) { return !QFile::exists(entry.key()); });
    // An unsaved plan cannot remember its folder, so the text must stay the user's own choice.
    if (!session().filePath().isEmpty()) {
        m_proposedFolder = m_folder->text();
        folders.insert(session().filePath(), m_proposedFolder);
    }
    QSettings().setValue(kBundleFoldersKey, folders);
    const bool isWhole = m_wholePack->isChecked() && m_wholePack->isEnabled();
    startWork([work = changes().bundleWork(), path = folder(), otherPlan = m_otherPlan,
               kind = isWhole ? BundleKind::WholePack : BundleKind::ChangedFiles](
                  const Progress &progress) -> Result<QStringList> {
        return writeBundles(work, path, progress, kind, otherPlan)
            .map([](const WrittenExport &written) { return written.paths; });
    });
    m_fields->setEnabled(false);
}

QString BundlesTarget::showProgress(int done)
{
    m_model->setWriting(done);
    return tr("Creating bundle %1 of %2: %3")
        .arg(done + 1)
        .arg(count())
        .arg(plan().nodes.value(done).id);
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
    QPushButton *choose = newButton(tr("Choos&e..."), u"chooseFolderButton"_s);
    connect(choose, &QPushButton::clicked, this, [this] {
        page().dialogs().chooseFolder(tr("Folder for the bundles"), choice().id,
                                      [this](const QString &path) { m_folder->setText(path); });
    });
    connect(m_folder, &QLineEdit::textChanged, this, &DeployTarget::outdated);
    m_wholePack = new QCheckBox;
    m_wholePack->setObjectName(u"wholePacksCheck"_s);
    setHelp(*m_wholePack,
            tr("Each bundle contains the complete server, for hosts without a product pack."));
    connect(m_wholePack, &QCheckBox::toggled, this, &DeployTarget::outdated);
    QGridLayout *grid = newFieldGrid(m_fields);
    addField(grid, 0, tr("&Folder"), m_folder);
    grid->addWidget(choose, 0, 2);
    grid->addWidget(m_wholePack, 1, 1, 1, 2);
}

/// Proposes the folder of the plan's last bundles, or else a folder that is named after the plan.
void BundlesTarget::proposeFolder()
{
    if (m_folder->text() != m_proposedFolder)
        return;
    const QString usual = session().defaultFolder() + u"/bundles"_s;
    const QVariantMap folders = QSettings().value(kBundleFoldersKey).toMap();
    m_proposedFolder = folders.value(session().filePath(), usual).toString();
    const QSignalBlocker blocker(m_folder);
    m_folder->setText(m_proposedFolder);
}

/// Returns the names of the files and the folder that will be created.
QStringList BundlesTarget::entryNames() const
{
    QStringList names;
    for (const NodePlan &node : plan().nodes)
        names.append(node.id + u".zip"_s);
    return names.isEmpty() ? names : names << u"cluster/"_s;
}

void BundlesTarget::showPlannedRows()
{
    QList<DeployRow> rows;
    for (const QString &name : entryNames())
        rows.append({.name = name, .text = placeText(QFileInfo(folder() + u'/' + name))});
    m_model->setRows(rows);
}

bool BundlesTarget::lacksPack() const
{
    return !QFileInfo::exists(session().resolvePath(plan().source)) && needsProductPack(plan());
}

void BundlesTarget::finishWork(const Result<QStringList> &paths)
{
    m_fields->setEnabled(true);
    if (paths) {
        DeployMessage message = showCreatedRows();
        if (std::ranges::any_of(
                *paths, [](const QString &path) { return path.endsWith(kBackupCopySuffix); }))
            message.detail +=
                u' ' + tr("Replaced files are kept, with ~ at the end of their names.");
        return emit finished(DeployPhase::Written, message);
    }
    showPlannedRows();
    if (isStopAsked())
        return emit finished(DeployPhase::Stopped, {u"hint"_s, tr("Stopped. Nothing was created"),
                                                    tr("The folder has not changed.")});
    m_model->setAll(DeployState::Failed);
    emit finished(DeployPhase::Failed,
                  {u"error"_s, tr("The bundles were not created"), paths.error().text()});
}

DeployMessage BundlesTarget::showCreatedRows()
{
    QList<DeployRow> done = m_model->rows();
    qint64 sum = 0;
    for (DeployRow &row : done) {
        const qint64 size = sizeOf(folder() + u'/' + row.name);
        row.state = DeployState::Done;
        row.text.clear();
        row.last = sizeText(size);
        sum += size;
    }
    m_model->setRows(done);
    DeployMessage message{
        u"ok"_s,
        tr("%n bundles created", nullptr, count()),
        tr("The bundles (%1) contain passwords. Share them only over a secure channel.")
            .arg(sizeText(sum)),
        {},
        tr("Open &runbook")};
    if (const QStringList jars = missingJarNames(session()); !jars.isEmpty()) {
        message.icon = u"warning"_s;
        message.detail += u' ' + tr("The nodes also need %n jars that the bundles lack.", nullptr,
                                    int(jars.size()));
    }
    return message;
}

} // namespace das
