#pragma once

/// \file
/// Lists the remedies whose wording depends on the front end: the command line names a command, an
/// option or a plan key, where the window names a page or a button. The model decides which remedy
/// applies, and contains no sentence for it. Each front end installs its own wording, as it
/// installs a translator. A remedy that reads the same everywhere is a plain sentence, and is not
/// listed.

#include <QStringList>

namespace das {

enum class Remedy : quint8 {
    NameSetting,   ///< Takes a text with the plan key, and one with the title of the field.
    AvoidPattern,  ///< Takes the title of the product and the name of the pattern.
    SwitchPattern, ///< Takes the name of a supported pattern.
    CompareWithNodes,
    CopyRunningNode,
    DownloadDriver, ///< Takes the name of the jar and its Maven coordinates.
    DownloadSvnClient,
    AddDriver,
    ReplaceCopyOfFiles,   ///< Takes the node.
    ProvideImportedFiles, ///< Takes the node.
    GenerateAdminPassword,
    EnterDatabasePassword, ///< Takes the name of the password and the user.
    UnifyPasswords,
    EnterSudoPassword,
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

    // These remedies concern a running cluster.
    DeployStandaloneWithoutSsh, ///< Takes the node.
    DeployVaultWithoutSsh,
    StartPartner, ///< Takes the node and its partner.
    IndexLater,
    ImportWholeFolder,
    NameDatasource,
    AddMount,
    ReviewChange,
    DeployOrKeepValue,
    ReviewDifferences,
    CheckAddresses,
    UseJumpHost,
    UseSshUser,
    ListPurgedTables,
    PurgeOnlyRawEvents,
    CompareFiles,
    CompareEventProcessor,
    TurnOffAutoCommit,
    FreeClusterPort, ///< Takes the port.
    CompareMembers,
    MergeClusterParts,
    CloseIndexGaps,
    RestartServer,
    RestoreLog,
    ChooseLog,        ///< Takes the node.
    StartOrChooseLog, ///< Takes the node.
    SetTimeZone,
    RenewOnNode, ///< Takes the certificateRenewalAdvice().

    // These remedies are the actions in knownerrors.xml. Each takes the `cure` of its error.
    CompareWithPlan,
    DeployAgain,
    TestDatabase,
    TestDatabaseAndRestart,
    TestEventStore,
    TestSynchronizer,
    CreateDatabase,
    RecreateDatabase,
    CheckNetwork,
    IndexAgain,
};

/// A function that returns the translated text of a remedy. Unused arguments are empty.
using RemedyWording = QString (*)(Remedy remedy, const QString &first, const QString &second);

/// Makes remedyText() use `wording` from now on, in all threads.
void installRemedyWording(RemedyWording wording);

/// Returns the text of `remedy` in the installed wording. Without one, it returns a placeholder.
QString remedyText(Remedy remedy, const QString &first = {}, const QString &second = {});

} // namespace das
