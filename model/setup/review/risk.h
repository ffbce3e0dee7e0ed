#pragma once

/// \file
/// Declares the dangerous consequences of a deployment. The command line asks a question or takes
/// `--accept NAME`, with the same names as node.sh. Those in Review::risks also have a check box in
/// the window, and `--yes` never accepts them. The others are part of Review::question().

#include "base/plan/clusterplan.h"

#include <array>
#include <optional>

namespace das {

enum class Risk : quint8 {
    RegistryLoss,   ///< The mounts delete what the nodes have in their local registries.
    RootServer,     ///< A server runs as root.
    OtherCluster,   ///< A node of the plan belongs to another cluster.
    OtherNode,      ///< An installation folder was deployed as another node.
    KeyChange,      ///< Nodes that have their own key, or that have run, get another one.
    DataLeftBehind, ///< A server that has run gets other databases.
    OlderDriver,    ///< A driver or an SVN library is replaced by one that may be older.
    SharedDriver,   ///< Such a jar is replaced that the product's other servers load too.
    RemoveCluster,  ///< An undo takes back the first installation of a node.
    FailedTest,     ///< The test of a service that the nodes need has failed.
    EventLoss,      ///< Servers restart while the event ports of a receiver stay open.
    Purging,
    AdminPassword,
    ServicePassword, ///< The password of a database or of Subversion changes.
    ClusterPassword,
    OtherJar, ///< The JDBC driver or an SVN client library changes.
    OtherRepository,
    TimeZone,
    EditedFile, ///< A value is overwritten that somebody has edited on a node.
};

/// The risks that Review::risks can have.
inline constexpr std::array kRisksWithConsent{
    Risk::RegistryLoss,  Risk::RootServer,     Risk::OtherCluster, Risk::OtherNode,
    Risk::KeyChange,     Risk::DataLeftBehind, Risk::OlderDriver,  Risk::SharedDriver,
    Risk::RemoveCluster, Risk::FailedTest,     Risk::EventLoss};
/// The risks that a deployment, an undo, and the export of bundles can have.
inline constexpr std::array kDeploymentRisks{
    Risk::RegistryLoss,    Risk::RootServer,      Risk::OtherCluster, Risk::OtherNode,
    Risk::KeyChange,       Risk::DataLeftBehind,  Risk::OlderDriver,  Risk::SharedDriver,
    Risk::FailedTest,      Risk::EventLoss,       Risk::Purging,      Risk::AdminPassword,
    Risk::ServicePassword, Risk::ClusterPassword, Risk::OtherJar,     Risk::TimeZone,
    Risk::EditedFile};
inline constexpr std::array kUndoRisks{
    Risk::RegistryLoss,    Risk::KeyChange,       Risk::DataLeftBehind, Risk::RemoveCluster,
    Risk::FailedTest,      Risk::EventLoss,       Risk::Purging,        Risk::AdminPassword,
    Risk::ServicePassword, Risk::ClusterPassword, Risk::OtherJar,       Risk::OtherRepository,
    Risk::TimeZone};
inline constexpr std::array kExportRisks{Risk::RegistryLoss, Risk::KeyChange, Risk::OlderDriver,
                                         Risk::SharedDriver, Risk::FailedTest};

/// The texts with which the command line and the window ask the user to accept a risk.
struct RiskTexts {
    QString name;             ///< The untranslated value for --accept, such as "root".
    QString explanation = {}; ///< Translated sentences that say what happens, and how to avoid it.
    QString question;         ///< The translated question on a terminal.
    QString consent = {};     ///< The translated text of the check box.
};

RiskTexts riskTexts(Risk risk);

/// Returns the risk that `--accept name` accepts, if there is one.
std::optional<Risk> riskNamed(const QString &name);

/// Returns the risks that follow from `plan` alone. They apply to every way to deploy, including
/// the creation of bundles, which cannot know what the nodes contain.
QList<Risk> risksOfPlan(const ClusterPlan &plan);

} // namespace das
