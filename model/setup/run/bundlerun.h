#pragma once

/// \file
/// Creates the node bundles, with the same phases for `das-setup bundle` and the window.

#include "setup/review/bundlereview.h"
#include "setup/run/deployment.h"

namespace das {

struct BundleRequest {
    QString folder;
    /// Returns the state of the services for an input that has all its passwords.
    std::function<Readiness(const DeploymentInput &input)> assessReadiness;
    /// The review that the user has confirmed already, with all its passwords. Without it, the run
    /// makes a review, and asks about its risks and its passwords.
    std::optional<BundleReview> confirmedReview = {};
    /// Receives the review of the run, and another one if the user has then entered a password.
    std::function<void(const BundleReview &review)> reportReview = {};
    /// Receives the number of bundles that are complete. It can be called in any thread.
    std::function<void(int count)> reportProgress = {};
};

struct BundleResult {
    /// Done, Declined or Stopped. A review with a refused node declines the run.
    DeploymentResult::Status status = DeploymentResult::Status::Done;
    DeploymentInput input = {}; ///< The input with the passwords that the run has asked for.
    BundleReview review = {};
    RunbookDetails details = {};
    QStringList paths = {}; ///< The files that were written.
};

/// Writes the bundles of a plan that inspectPlan() has not blocked. Of `callbacks`, it uses the
/// questions about passwords, risks and failed tests, and the request to stop. The folder changes
/// only if the run is done. Fails as reviewBundles() and writeBundles() do, or for a missing
/// password.
Result<BundleResult> createBundles(const DeploymentInput &input, const BundleRequest &request,
                                   const RunCallbacks &callbacks);

} // namespace das
