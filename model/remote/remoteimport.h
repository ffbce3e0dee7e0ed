#pragma once

#include "import/importhomes.h"
#include "pack/snapshot.h"
#include "remote/sshsession.h"
#include "support/progresscallbacks.h"

namespace das {

/// Returns whether `text` has the form USER@HOST or USER@HOST:/FOLDER.
bool isSshAddress(const QString &text);

/// Takes snapshots of a cluster over SSH: first of the servers at the given addresses, then of the
/// cluster members that they list. It changes nothing on the hosts, and no password leaves a node.
///
/// The import pauses whenever it needs an answer from the user, such as a password. The object can
/// be copied, so that a worker thread can resume the import after the user has answered.
class RemoteImport {
public:
    enum class Question : quint8 { None, HostKeys, Members, SshPassword, SudoPassword };

    /// The user in each of the `addresses` overrides the user of `access`.
    explicit RemoteImport(const QStringList &addresses = {}, SshAccess access = {});

    /// Runs the import until it is finished or needs an answer from the user. Calling run() again
    /// answers the pending question with yes. Fails if no configuration can be read from one of the
    /// entered addresses. An unreadable cluster member only causes an issue.
    Result<> run(const CancelCheck &isCancelled);

    Question question() const { return m_pendingQuestion; }
    bool asksForPassword() const;
    /// Returns the hosts about which the user must answer the pending question(). If the question
    /// is whether to trust host keys, each entry is a host name followed by the key's fingerprint.
    const QStringList &hostsInQuestion() const { return m_hostsInQuestion; }
    /// Answers the pending question() with no. The import then skips the hosts in
    /// hostsInQuestion().
    void decline();
    /// Supplies the SSH password or the sudo password, whichever the pending question() asks for.
    void setPassword(const QString &password);

    /// Saves the snapshots in `folder`, and imports them together with the installation folders or
    /// snapshots at `paths`. Call it when no question is left.
    Result<ImportedCluster> import(const QString &folder, const QString &product = {},
                                   const QStringList &paths = {}) const;

private:
    struct Host {
        QString user;
        QString name;
        /// The installation folder to read. If empty, the import looks for running servers on the
        /// host.
        QString home = {};
        /// The Hazelcast ports that other nodes' member lists give for this host. Empty if the user
        /// entered the host's address, in which case every server found on the host is imported.
        QStringList ports = {};
    };

    QList<RemoteResult> takeSnapshots(const CancelCheck &isCancelled);
    bool trustKeysOrAskUser(const QList<HostKey> &keys);
    Result<> addSnapshots(const Host &host, const RemoteResult &result);
    void discoverClusterMembers();
    void ask(Question question, const QStringList &hostsInQuestion);

    SshAccess m_access;
    /// The host keys that the user has accepted, each as host and fingerprint.
    QStringList m_trustedKeys;
    QList<Host> m_hostsToRead;
    QSet<QString>
        m_discoveredMemberAddresses; ///< The members that were already found, as "HOST:PORT".
    int m_discoveredHostCount = 0;
    QString m_user;
    QList<Snapshot> m_snapshots;
    QList<Issue> m_issues;
    Question m_pendingQuestion = Question::None;
    QStringList m_hostsInQuestion;
};

} // namespace das
