#pragma once

/// \file
/// A secrets file is a JSON file of passwords that is stored next to a plan file. These functions
/// read such files and save generated passwords in them. The command line always saves passwords
/// this way; the wizard does so only if the system has no keyring.
///
/// A saved password is never lost. One that is replaced moves to the file's list "replaced", with
/// its name and the date. That list is only for people to read.

#include "base/plan/clusterplan.h"
#include "base/plan/secrets.h"
#include "base/support/result.h"

namespace das {

/// Reads a JSON object that maps password names to passwords. Fails if the file is unreadable,
/// invalid or accessible to other users. The error never contains a password.
Result<Secrets> readSecretsFile(const QString &path);

/// Returns a random password of 20 letters and digits. It needs no escaping in any file or shell,
/// and meets the password rule of every product (facts: registry, administrator).
QString generatePassword();

/// Returns the names of the passwords that DAS Setup can generate for `plan`: the administrator's
/// password, the keystore password and the cluster password, if the plan needs them.
QStringList generatedPasswordNames(const ClusterPlan &plan);

/// Returns true if the plan records that the administrator's password or the cluster password
/// `name` exists. No other one may then be generated.
bool recordsPassword(const ClusterPlan &plan, const QString &name);

/// Records in `plan` that those of the two exist that it needs and `names` lists. Returns true if
/// that has changed the plan.
bool recordPasswords(ClusterPlan &plan, const QStringList &names);

/// Returns the path of the secrets file that belongs to a plan file: "orders.secrets.json" for
/// "orders.dasplan", in the same folder.
QString secretsFilePathForPlan(const QString &planFile);

/// Returns the passwords in the secrets file next to `planFile`. The result is empty if `planFile`
/// is empty or there is no such file. Fails as readSecretsFile() does.
Result<Secrets> readSecretsFileOfPlan(const QString &planFile);

/// Atomically adds or replaces a password in the secrets file next to `planFile`, and gives that
/// file the mode 0600. The file keeps the previous password in its list of replaced ones. Fails
/// without changing anything if the file cannot be read or written.
Result<> saveSecretForPlan(const QString &planFile, const QString &name, const QString &password);

/// Adds `password` to the replaced passwords in the secrets file next to `planFile`, unless it is
/// among them. Fails as saveSecretForPlan() does.
Result<> keepReplacedSecretForPlan(const QString &planFile, const QString &name,
                                   const QString &password);

} // namespace das
