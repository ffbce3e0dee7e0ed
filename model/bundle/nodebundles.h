#pragma once

/// \file
/// Provides the values and text helpers that the bundles, the runbook and the Ansible export share.

#include "plan/clusterplan.h"
#include "profile/ports.h"
#include "profile/productprofile.h"

#include <QByteArray>
#include <QString>

namespace das {

/// Returns the lines that every node needs in its hosts file: first the plan's host entries, then
/// the names of the nodes.
QByteArray hostsFileLines(const ClusterPlan &plan);

/// Returns the node's installation folder, quoted as one shell word, or "$DAS_HOME" if the plan has
/// none.
QString shellQuotedInstallationFolder(const NodePlan &node);

/// Returns the name of the systemd service that `node.sh service` creates for the node.
QString serviceName(const NodePlan &node);

/// Escapes `text` so that Markdown shows it literally, in a paragraph or in a table cell.
QString escapedMarkdown(const QString &text);
/// Returns `text` as Markdown inline code. Do not use it in a table cell if the text can contain
/// "|", which would end the cell.
QString markdownInlineCode(const QString &text);

/// Returns the path of the server's log, relative to the installation folder (facts: logs, file).
QString logFile(const ProductProfile &profile);

/// Returns the ports of `node` to which other hosts connect, and which a firewall must allow.
QList<EffectivePort> portsToOpen(const ProductProfile &profile, const ClusterPlan &plan,
                                 const NodePlan &node);

} // namespace das
