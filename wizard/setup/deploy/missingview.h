#pragma once

#include "base/plan/issue.h"
#include "base/support/result.h"
#include "frame/widgets/checklist.h"
#include "frame/widgets/pagebody.h"

#include <QMap>

namespace das {

class DeployTarget;
class MissingJars;
class PasswordField;
class PlanPage;
class PlanSession;
struct Readiness;

/// Lists what this computer lacks for a deployment: the product pack, passwords, the cluster's key,
/// jars and the last set of bundles. Each row has the field or the button that supplies its thing.
/// A row stays after that, so that nothing moves while the user works down the list.
class MissingView : public PageBody {
    Q_OBJECT

public:
    MissingView(PlanSession &session, PlanPage &page);

    /// Removes the rows of the things that have arrived.
    void reset();
    void refresh(const DeployTarget &target);

    /// Returns the number of things that are missing.
    int count() const;
    /// Returns true if something is missing other than the jars and the last set of bundles.
    bool preventsDeployment() const;
    /// Returns the request for the first missing file that prevents a deployment, or an empty
    /// string.
    QString fileRequest() const;
    bool lacksDriver() const { return m_lacksDriver; }
    bool isDownloading() const;
    /// Returns true while the user types a password here, or waits for its test.
    bool isInUse() const;
    /// Returns true if a row already says what an issue with `flags` reports.
    bool covers(IssueFlags flags) const;
    /// Returns the row for the result that names the jars which the written files lack, if any.
    QList<CheckRow> unmetNeeds() const;

    /// Returns the field of the password `name`, or nullptr if no row has it.
    QWidget *passwordField(const QString &name) const;
    void focusFirstEmptyField();

signals:
    /// Emitted when refresh() would show other rows.
    void changed();

private:
    bool isMissing(const QString &rowId) const;
    bool isSentByColleague(const QString &passwordName) const;
    CheckRow packRow(const DeployTarget &target);
    CheckRow passwordRow(const QString &name, const Readiness &readiness);
    CheckRow keyRow();
    CheckRow lastSetRow();
    CheckRow foreignJarsRow();
    CheckRow jarsRow(const DeployTarget &target, const Readiness &readiness);
    void usePack(const QString &path);
    void usePreviousZip(const QString &path);
    void showResultOfSentFiles(const Result<> &result);
    void replaceForeignJars();

    PlanSession &m_session;
    PlanPage &m_page;
    CheckList *m_list;
    MissingJars *m_jars;
    QMap<QString, PasswordField *> m_passwordFields; ///< The fields by password name.
    QStringList m_passwordNames; ///< The passwords that were found missing since reset().
    /// The reasons why the files that the user has last chosen were not used, by row ID.
    QMap<QString, QString> m_refusals;
    bool m_needsKeystore = false;
    bool m_lacksLastSet = false;
    bool m_lacksDriver = false;
    /// True over SSH, where the check of the hosts shows whether a node needs a jar of the plan.
    bool m_hostsMayHaveJars = false;
    /// True if the user types the passwords that a colleague's secrets file would bring.
    bool m_typesSentPasswords = false;
};

/// Returns the request to enter the password `name`, such as "Enter the Subversion password".
QString passwordRequestText(const ClusterPlan &plan, const QString &name);

} // namespace das
