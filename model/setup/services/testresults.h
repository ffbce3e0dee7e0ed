#pragma once

/// \file
/// Keeps the results of connection tests from one command to the next, so that `das-setup bundle`
/// can report what `das-setup test` has found without contacting a server itself.

#include "setup/services/probe.h"

#include <QDateTime>

namespace das {

/// The reports of one service's connection test, and the time when it ended.
struct TestResult {
    QList<ProbeReport> reports;
    QDateTime time;
};
/// The results that hold for the current settings and passwords.
using TestResults = QMap<ServiceId, TestResult>;

/// Saves `reports` in the user's data folder, in private files. A file contains neither the texts
/// of the reports nor a password, only a salted PBKDF2 hash to recognize the tested passwords.
/// If a file cannot be written, its test later counts as not done.
void rememberTestResults(const ProbeInput &input, const QList<ProbeReport> &reports);

/// Returns the saved results that are less than a day old, and that were obtained with the same
/// settings and passwords as those of `input`.
TestResults rememberedTestResults(const ProbeInput &input);

/// Deletes the saved result of the test of `id`, after a change of the server that it describes.
void forgetTestResult(ServiceId id, const ProbeInput &input);

} // namespace das
