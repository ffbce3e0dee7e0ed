#pragma once

#include "import/importhomes.h"
#include "pack/snapshot.h"
#include "remote/sshsession.h"
#include "support/longwork.h"

namespace das {

/// Returns whether `text` has the form USER@HOST or USER@HOST:/FOLDER.
bool isSshAddress(const QString &text);

/// Takes snapshots of a cluster over SSH: first of the servers at the given addresses, then of the
/// cluster members that they list. It changes nothing on the hosts, and no password leaves a node.
///
/// The import pauses at each question. It is a value, so a worker thread can continue a copy of it
/// after the window has shown the question.
class RemoteImport {
public:
    enum class Question : quint8 { None, HostKeys, Members, SshPassword, SudoPassword };

    /// The user in each of the `addresses` overrides the user of `access`.
    explicit RemoteImport(const QStringList &addresses = {}, SshAccess access = {});

    /// Runs the import until it is finished or needs an answer from the user. Calling run() again
    /// answers the pending question with yes. Fails if no configuration can be read from one of the
    /// entered addresses. An unreadable cluster member only causes an issue.
    Result<> run(const CancelCheck &isCancelled);

    Question question() const { return m_question; }
    bool asksForPassword() const;
    /// Returns the hosts that the question is about. A host key's fingerprint follows its host.
    const QStringList &hostsInQuestion() const { return m_hostsInQuestion; }
    /// Answers the question with no, so that its hosts are skipped.
    void decline();
    /// Answers the question for the SSH password or the sudo password.
    void setPassword(const QString &password);

    /// Saves the snapshots in `folder`, and imports them together with the installation folders or
    /// snapshots at `paths`. Call it when no question is left.
    Result<ImportedCluster> import(const QString &folder, const QString &product = {},
                                   const QStringList &paths = {}) const;

private:
    struct Host {
        QString user;
        QString name;
        QString home = {}; ///< The installation folder. If empty, running servers are searched.
        /// The cluster ports of the members on this host. Empty if the user entered the host.
        QStringList ports = {};
    };

    QList<RemoteResult> takeSnapshots(const CancelCheck &isCancelled);
    bool trustKeysOrAskUser(const QList<HostKey> &keys);
    Result<> addSnapshots(const Host &host, const RemoteResult &result);
    void findMembers();
    void ask(Question question, const QStringList &hostsInQuestion);

    SshAccess m_access;
    /// The host keys that the user has accepted, each as host and fingerprint.
    QStringList m_trustedKeys;
    QList<Host> m_pendingHosts;
    QSet<QString> m_knownMembers; ///< The members that were already found, as "HOST:PORT".
    int m_memberHostCount = 0;
    QString m_user;
    QList<Snapshot> m_snapshots;
    QList<Issue> m_issues;
    Question m_question = Question::None;
    QStringList m_hostsInQuestion;
};

} // namespace das
