#pragma once

#include "import/importhomes.h"
#include "pack/snapshot.h"
#include "rollout/rollout.h"
#include "support/longwork.h"

namespace das {

/// Whether the text has the form USER@HOST or USER@HOST:/FOLDER.
bool isSshAddress(const QString &text);

/// Takes snapshots of a cluster over SSH: of the servers at some addresses, then of the members
/// that they list. It changes nothing there, and no password leaves a node. A value, so that a
/// worker thread can have it.
class RemoteImport {
public:
    /// What the user has to agree to, or to give.
    enum class Question : quint8 { None, HostKeys, Members, SudoPassword };

    /// `settings` as in RolloutAccess.
    explicit RemoteImport(const QStringList &addresses = {}, const QString &settings = {});

    /// Continues up to the next question; calling it again answers that with yes. Fails where one
    /// of the addresses gives no snapshot; a member that gives none is an issue.
    Result<> run(const CancelCheck &isCancelled);

    Question question() const { return m_question; }
    /// The hosts that it is about; a new one with its fingerprint.
    const QStringList &subjects() const { return m_subjects; }
    /// The answer no: these hosts are left alone.
    void decline();
    void setSudoPassword(const QString &password) { m_access.sudoPassword = password; }

    /// Once nothing is left to ask: imports the snapshots. They are saved in `folder`, with those
    /// at `paths`, if any, read beside them.
    Result<ImportedCluster> import(const QString &folder, const QString &product = {},
                                   const QStringList &paths = {}) const;

private:
    struct Host {
        QString user;
        QString name;
        QString home = {};      ///< empty: where servers run
        QStringList ports = {}; ///< of members there; empty: the user named it
    };

    bool asksForKeys(const CancelCheck &isCancelled);
    Result<> visit(const Host &host, const QString &sudoPassword, const CancelCheck &isCancelled);
    void findMembers();
    void ask(Question question, const QStringList &subjects);

    RolloutAccess m_access;
    QList<Host> m_waiting;
    QStringList m_seen; ///< "host:port" of members that are taken care of
    QString m_user;
    QList<Snapshot> m_snapshots;
    QList<Issue> m_issues;
    Question m_question = Question::None;
    QStringList m_subjects;
};

} // namespace das
