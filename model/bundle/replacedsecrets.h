#pragma once

/// \file
/// Tells the sender of new bundles which nodes will refuse them, because they have another key or
/// another administrator's password. The command line and the wizard show this with their result.

#include "change/deploymentinput.h"

#include <QMap>

namespace das {

/// The values of change/guardedsettings.h by node ID, and then by their name.
using SecretFingerprints = QMap<QString, QMap<QString, QString>>;

/// Returns what is known about each node: the values of its files if they are on this computer, and
/// otherwise those of its earlier bundle in `folder`. Call it before writeBundles() replaces that.
SecretFingerprints readKnownSecretFingerprints(const DeploymentInput &input, const QString &folder);

/// Returns a translated warning for the key, and one for the administrator's password, if bundles
/// in `folder` replace the `known` one. Each names the nodes and the option that they need.
QStringList describeReplacedSecrets(const SecretFingerprints &known, const QString &folder);

} // namespace das
