#pragma once

#include "base/pack/homeinmemory.h"
#include "base/support/progresscallbacks.h"
#include "operate/import/importhomes.h"
#include "operate/ssh/sshtransport.h"

namespace das {

/// Returns whether `text` has the form USER@HOST or USER@HOST:/FOLDER.
bool isSshAddress(const QString &text);

/// Reads the configuration files of a cluster over SSH: first from the servers at the given
/// addresses, then from the cluster members that those servers list. It changes nothing on the
/// hosts, and saves none of their files.
///
/// The import pauses whenever it needs an answer from the user, such as a password. The object can
/// be copied, so that a worker thread can resume the import after the user has answered.
class RemoteImport {
public:
    enum class Question : quint8 { None, HostKeys, Members, Password };

    /// Prepares an import from `addresses` of the form USER@HOST or USER@HOST:/FOLDER. The USER in
    /// an address overrides the SSH user in `access`.
    explicit RemoteImport(const QStringList &addresses = {}, SshAccess access = {});

    /// Runs the import until it is finished or has a question() for the user. To answer yes, call
    /// run() again. Fails if the call is cancelled, or if no configuration can be read from one of
    /// the entered addresses. If only a discovered cluster member cannot be read, the import
    /// continues with a warning.
    Result<> run(const CancelCheck &isCancelled);

    Question question() const { return m_pendingQuestion; }
    bool asksForPassword() const { return m_pendingQuestion == Question::Password; }
    /// Returns the kind of password that the pending question() asks for.
    PasswordKind passwordKind() const { return m_passwordKind; }
    /// Returns the hosts about which the user must answer the pending question(). If the question
    /// is whether to trust host keys, each entry is a host name followed by the key's fingerprint.
    const QStringList &hostsAwaitingAnswer() const { return m_hostsAwaitingAnswer; }
    /// Answers the pending question() with no. The import then skips the hosts in
    /// hostsAwaitingAnswer().
    void decline();
    /// Supplies the password that the pending question() asks for.
    void setPassword(const QString &password);

    /// Imports the cluster from the files that run() has read. `paths` can name the folders of
    /// further nodes on this computer. Call this function after run() has finished without a
    /// pending question. Fails if run() has read nothing, or if the files cannot be imported.
    Result<ImportedCluster> import(const QString &product = {},
                                   const QStringList &paths = {}) const;

private:
    struct Host {
        QString user;
        QString name;
        /// The installation folder to read. If empty, the import looks for running servers on the
        /// host.
        QString home = {};
        /// The Hazelcast ports under which other nodes list this host as a cluster member. Only
        /// servers with these ports are imported. The list is empty for a host that the user
        /// entered, and all of its servers are then imported.
        QStringList ports = {};
    };

    QList<HostResult> readHosts(const CancelCheck &isCancelled);
    bool trustKeysOrAskUser(const QList<HostKey> &keys);
    Result<> addHomes(const Host &host, const HostResult &result);
    void discoverClusterMembers();
    void setPendingQuestion(Question question, const QStringList &hostsAwaitingAnswer);

    SshAccess m_sshAccess;
    /// The host keys that the user has accepted, each as host and fingerprint.
    QStringList m_trustedKeys;
    QList<Host> m_hostsToRead;
    QSet<QString>
        m_discoveredMemberAddresses; ///< The members that were already found, as "HOST:PORT".
    int m_discoveredHostCount = 0;
    QString m_user;
    QList<HomeInMemory> m_homes;
    QList<Issue> m_issues;
    Question m_pendingQuestion = Question::None;
    QStringList m_hostsAwaitingAnswer;
    PasswordKind m_passwordKind = PasswordKind::Ssh;
};

} // namespace das
