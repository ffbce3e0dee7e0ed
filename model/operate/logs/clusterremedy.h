#pragma once

#include "base/support/remedy.h"

namespace das {

/// The remedies for a running cluster that each front end words. See remedy.h.
enum class ClusterRemedy : quint8 {
    AddDriver,
    EnterSudoPassword,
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

} // namespace das
