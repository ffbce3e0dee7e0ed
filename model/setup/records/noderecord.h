#pragma once

/// \file
/// Reads das-setup/node.txt, the record of the bundle that is installed in a folder.
/// output/recordtext.cpp writes it, and resources/node/README.md describes its lines.

#include "base/document/planedit.h"
#include "base/plan/clusterplan.h"

#include <QDateTime>
#include <QMap>

namespace das {

/// The paths of a node's memory, relative to its installation folder.
inline const QString kRecordPath = u"das-setup/node.txt"_s;
inline const QString kStoredPlanPath = u"das-setup/plan.dasplan"_s;
inline const QString kOriginalsFolder = u"das-setup/originals"_s;
inline const QString kBackupFolderName = u"das-setup-backup"_s;
/// The folder of what only a run of DAS Setup needs, such as its lock and its history.
inline const QString kStateFolderName = u"das-setup-state"_s;
inline const QString kHistoryPath = u"das-setup-state/history"_s;

/// The greatest number of characters in the reason for a change.
inline constexpr int kMaxReasonLength = 200;

/// The value of the line "format" in the records that this program writes.
inline constexpr int kRecordFormat = 2;
/// Returns the format that the text of a record names, or 0 if it names none.
int formatOfNodeRecord(const QByteArray &text);

/// Returns the ID of a set of bundles, or of a run, that is created at `time`. IDs sort by time.
QString deploymentIdAt(const QDateTime &time);
/// Returns the time at which the ID was created, in whole seconds, or an invalid time.
QDateTime timeOfDeploymentId(const QString &id);

/// Identifies the node to which an entry of the deployment history belongs. This is needed because
/// an installation folder that was copied for another cluster still contains the history of the
/// original node.
struct NodeIdentity {
    QString domain;
    QString address;
    QString home;

    /// Returns true if both identities describe the same node. This is the case if the cluster
    /// domain matches, or if both the address and the installation folder match. A node is
    /// therefore still recognized after its domain has changed or it has moved, but not after both
    /// at once. Without a domain and an address, `other` stands for whichever node is in a folder.
    bool isSameNodeAs(const NodeIdentity &other) const
    {
        return domain == other.domain || (address == other.address && home == other.home) ||
               (other.domain.isEmpty() && other.address.isEmpty());
    }
    bool operator==(const NodeIdentity &) const = default;
};

/// A file that a bundle maintains. The three versions are SHA-256 hashes, and are empty if the file
/// does not exist in that version.
struct RecordedFile {
    QString path;          ///< Relative to the installation folder.
    int mode = 0644;       ///< node.sh restricts the permissions if they are only for the owner.
    QString original = {}; ///< The file before the first bundle.
    /// The last version that no bundle has written. It differs from `original` if a bundle was made
    /// from the file after somebody had edited it.
    QString base = {};
    QString installed = {}; ///< The file as the bundle has it.

    bool isJar() const { return path.endsWith(".jar"_L1); }
    bool operator==(const RecordedFile &) const = default;
};

/// The value of a setting that a node's files lack.
inline const QString kNoSettingValue = u"none"_s;
/// The value of a setting for which a record has no line, because its version of DAS Setup did not
/// know the setting.
inline const QString kUnrecordedSettingValue = u"not recorded"_s;
/// The value of a key or a password that is the one of the product pack.
inline const QString kDefaultSettingValue = u"default"_s;

/// A setting of the plan as a node's files have it, with all that node.sh needs to name its change.
/// The texts are English.
struct RecordedSetting {
    enum class Kind : quint8 {
        Text,
        Key,      ///< The values are fingerprints, which are never printed.
        Password, ///< The same, but they can be compared only within one cluster domain.
        Jar,      ///< The values do not count, because node.sh looks at the node's jars.
    };

    QString name = {};                ///< An ID without spaces, such as "eventStore/keepDays".
    QString before = kNoSettingValue; ///< The value in the files from which the bundle was made.
    QString after = {};               ///< The value in the bundle.
    QString label = {};
    Kind kind = Kind::Text;
    RestartNeed restartNeed = RestartNeed::ThisServer; ///< The restart that a change needs.
    QString risk = {}; ///< The name of what a change risks, if anything; see change/settingrisks.h.
    /// The path of the file that has the value, or an empty string if no single file has it. For
    /// Kind::Jar, this is a regular expression for the file name.
    QString file = {};

    /// Returns the value of the line "setting" in a record.
    QString toRecordLine() const;
    bool operator==(const RecordedSetting &) const = default;
};

/// Returns the setting `name`, or nullptr if `settings` lack it.
const RecordedSetting *findSetting(const QList<RecordedSetting> &settings, const QString &name);

/// Returns `settings` with the values that `earlier` has as their RecordedSetting::before. A
/// setting that has a value in one list, and is missing in the other, is kUnrecordedSettingValue
/// there.
QList<RecordedSetting> withEarlierValues(QList<RecordedSetting> settings,
                                         const QList<RecordedSetting> &earlier);

/// The values that DAS Setup reads from a node's das-setup/node.txt. The user who runs the server
/// can edit that file, so all values are untrusted.
struct NodeRecord {
    QString deployment = {}; ///< The ID that the bundles of one set, or of one run, share.
    QString runId = {};      ///< The run that has installed the bundle. Empty for a zip.
    QString author = {};     ///< The user of that run, as "user@computer".
    QString reason = {};     ///< See DeploymentInput::reason.
    QString clusterId = {};  ///< Empty unless the bundle was installed over SSH.
    QString nodeId = {};
    NodeIdentity identity = {};
    Roles roles = {};
    QString startCommand = {}; ///< The command that starts the server with these files.
    /// The restart that a server needs if it was running during the installation.
    RestartNeed restartNeed = RestartNeed::ThisServer;
    /// A bundle is made from the product pack, or from a node's files. In the latter case, this is
    /// the ID of the bundle that those files had installed, or "-" for none. Otherwise it is empty.
    QString followedDeployment = {};
    QList<RecordedSetting> settings = {};
    QList<RecordedFile> files = {};

    const RecordedFile *findFile(const QString &path) const;
    /// Returns true if a bundle has installed a keystore.
    bool hasKeystore() const;
    /// Returns the settings with the values that they had before this bundle replaced `earlier`.
    /// Pass an empty record for a first installation. node.sh chooses these values by the same
    /// rule.
    QList<RecordedSetting> settingsAfter(const NodeRecord &earlier) const;
    bool operator==(const NodeRecord &) const = default;
};

/// Returns the word for `need` in a record.
QString restartNeedWord(RestartNeed need);

/// Returns std::nullopt if `text` is no record, or if a path in it leads out of the folder.
std::optional<NodeRecord> parseNodeRecord(const QByteArray &text);

} // namespace das
