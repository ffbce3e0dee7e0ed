#pragma once

/// \file
/// Lists the remedies whose wording depends on the front end: the command line names a command, an
/// option or a plan key, where the window names a page or a button. The model decides which remedy
/// applies, and contains no sentence for it. Each front end installs its own wording, as it
/// installs a translator. A remedy that reads the same everywhere is a plain sentence, and is not
/// listed.

#include <QString>

#include <atomic>

namespace das {

enum class Remedy : quint8 {
    NameSetting,   ///< Takes a text with the plan key, and one with the title of the field.
    AvoidPattern,  ///< Takes the title of the product and the name of the pattern.
    SwitchPattern, ///< Takes the name of a supported pattern.
    CompareWithNodes,
    CopyRunningNode,
    DownloadDriver, ///< Takes the name of the jar and its Maven coordinates.
    DownloadSvnClient,
    ReplaceCopyOfFiles,   ///< Takes the node.
    ProvideImportedFiles, ///< Takes the node.
    GenerateAdminPassword,
    EnterDatabasePassword, ///< Takes the name of the password and the user.
    UnifyPasswords,
    InstallKeytool, ///< Takes the reason why keytool was not found.
    CreateKeyPair,
    ConvertKeystore,
    EnterPasswordToCheckKey, ///< Takes the name of the password.
    CopyKeystore,
    RenewCertificate,
    AskForKeystore,        ///< Takes the path of the keystore.
    EnterKeystorePassword, ///< Takes the name of the password.
    ConvertUnreadableKeystore,
    FetchMissedKeystore, ///< Takes the node.
    SetUpVault,
    AddVaultToPlan,
    KeepLocalRegistries,
    SaveKeyBeforeChange,
    SaveKeyBeforeUndo,
};

/// A function that returns the translated text of a remedy. Unused arguments are empty. `Kind` is
/// Remedy, or another enum of remedies that a higher layer defines.
template <typename Kind>
using RemedyWording = QString (*)(Kind remedy, const QString &first, const QString &second);

/// The wording that the front end has installed. It applies to all threads.
template <typename Kind>
inline std::atomic<RemedyWording<Kind>> remedyWording = nullptr;

/// Returns the text of `remedy` in the installed wording. Without one, it returns a placeholder.
template <typename Kind>
QString remedyText(Kind remedy, const QString &first = {}, const QString &second = {})
{
    const RemedyWording<Kind> wording = remedyWording<Kind>;
    return wording != nullptr ? wording(remedy, first, second) : QString::number(int(remedy));
}

} // namespace das
