#pragma once

#include "base/plan/clusterplan.h"

namespace das::test {

/// The password of the sample keystores, except for stock.jks, lookalike.jks and trust.jks.
inline constexpr char kSampleKeystorePassword[] = "Key-Secret-1";

/// Returns the bytes of a keystore that the script in samplekeystores.cpp creates, such as
/// "own.jks". The first test of a day runs that script, and the others find its results in the
/// build folder. Aborts if keytool fails.
QByteArray sampleKeystore(const QString &name);

/// Writes the sample keystore cluster.jks into `planFolder`, and enters it in `plan`. Use this
/// function instead of `das-setup keys` in a test that is not about creating keys.
void addSampleKeystore(ClusterPlan &plan, const QString &planFolder);

} // namespace das::test
