#pragma once

/// \file
/// Says which changes of a setting need a confirmation. The rules are data, which each record has
/// too, so that node.sh and the review of a run come to the same result.

#include "setup/records/noderecord.h"

#include <span>

namespace das {

/// The names of the risks, under which "node.sh --accept" takes them.
inline constexpr QLatin1StringView kKeyRisk{"key-change"};
inline constexpr QLatin1StringView kAdminPasswordRisk{"password-change"};
inline constexpr QLatin1StringView kServicePasswordRisk{"service-password"};
inline constexpr QLatin1StringView kClusterPasswordRisk{"cluster-password"};
inline constexpr QLatin1StringView kPurgingRisk{"purging"};
inline constexpr QLatin1StringView kDataLeftBehindRisk{"data-left-behind"};
inline constexpr QLatin1StringView kRegistryLossRisk{"registry-loss"};
inline constexpr QLatin1StringView kRepositoryRisk{"repository-change"};
inline constexpr QLatin1StringView kTimeZoneRisk{"time-zone"};
inline constexpr QLatin1StringView kJarRisk{"driver-change"};

/// The value of a registry mount that deletes the content which it covers.
inline const QString kReplacingMountValue = u"replace"_s;

/// Describes when the change of a setting with the risk `name` needs a confirmation. A value is
/// called "own" unless it is kNoSettingValue or kDefaultSettingValue.
struct RiskRule {
    enum class Trigger : quint8 {
        AnyChange,
        FromOwn,   ///< An own value is replaced or removed.
        OwnToOwn,  ///< An own value is replaced by another one.
        Lower,     ///< The new value is a number, and the old one is greater or is no number.
        ToReplace, ///< The new value is kReplacingMountValue.
        /// An own place of data is replaced by one with another name, or without any of its
        /// servers.
        Moved,
    };
    enum class Scope : quint8 {
        /// Every node. The risk also applies if the file of the setting was edited, because its
        /// present value is then unknown.
        Always,
        HasRun,
        HasWorkingCopy, ///< A node whose artifacts are a working copy of Subversion.
    };

    QLatin1StringView name;
    Trigger trigger;
    Scope scope;
    QLatin1StringView text; ///< English sentences for the node's administrator.

    /// Returns the value of the line "risk" in a record.
    QString toRecordLine() const;
};

/// Returns all rules. Of those with one name, the first that applies counts.
std::span<const RiskRule> riskRules();
QStringList allSettingRisks();

/// Returns the names of the risks of going from RecordedSetting::before to `after` in `settings`,
/// and of replacing the files `replacedPaths`. Every node is taken to have a working copy.
QStringList findSettingRisks(const QList<RecordedSetting> &settings,
                             const QStringList &replacedPaths, bool hasRun);

} // namespace das
