#pragma once

/// \file
/// Summarises connection test reports, and applies them to the state that the wizard's topology
/// diagram shows.

#include "setup/drawing/topologystate.h"
#include "setup/services/probe.h"

namespace das {

/// Returns the highest state of `reports`, or State::NotChecked for an empty list.
State worstStatus(const QList<ProbeReport> &reports);

/// Returns the result of a whole test. That is its worstStatus(), but a test whose sign-in was
/// skipped has not passed, and counts as not checked unless it has failed.
State testVerdict(const QList<ProbeReport> &reports);

/// Adds connection test results to the state of the topology diagram, and returns the new state.
/// An issue that the diagram already shows is replaced only by a more severe one.
TopologyState applyProbeReports(TopologyState state, const ClusterPlan &plan,
                                const QList<ProbeReport> &reports);

} // namespace das
