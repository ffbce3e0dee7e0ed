#pragma once

/// \file
/// Finds the passwords in which the nodes differ, for example because one of them has
/// missed a deployment. The plan contains none, and DAS Setup never chooses between the values
/// of the nodes, so the user must supply the right one.

#include "setup/review/pendingchanges.h"

namespace das {

/// Returns a note for each password that will differ between the nodes of `baselines` after the
/// changes in `comparison`, and a note that says how to correct that.
QStringList describeDifferingPasswords(const DeploymentInput &input,
                                       const QList<Baseline> &baselines,
                                       const Comparison &comparison);

} // namespace das
