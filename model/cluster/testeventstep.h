#pragma once

/// \file
/// The steps of a test event and their results, as sendTestEvent() reports them.

#include <QList>
#include <QString>

namespace das {

/// The steps of a test event, in the order in which they happen.
enum class TestEventStepKind : quint8 {
    SignIn,       ///< DAS Setup signs in at a receiver, as a publisher does.
    DeployStream, ///< The test stream is written to a node, or reaches it through Subversion.
    Send,         ///< A receiver acknowledges the event.
    Store,        ///< The REST API returns the event from the event store.
    Index,        ///< A search through the REST API finds the event.
    CleanUp,      ///< The files of the test stream are removed from a node.
};

enum class TestEventStepOutcome : quint8 {
    Running, ///< Appears only in TestEventOptions::reportStep, never in the result.
    Passed,
    Failed,
    /// The REST API did not respond as expected, so the event may or may not have arrived.
    NotReadBack,
    Skipped, ///< The step was not tried. The message says why.
};

/// One step of a test event on one node. All texts are translated.
struct TestEventStep {
    TestEventStepKind kind = TestEventStepKind::SignIn;
    /// The node that was contacted. For Store and Index it is the node whose REST API was asked.
    QString node = {};
    /// The receiver to which the event was sent. Empty for DeployStream and CleanUp.
    QString receiver = {};
    TestEventStepOutcome outcome = TestEventStepOutcome::Running;
    /// The duration of the step. For Store and Index it is the time since sending began.
    qint64 milliseconds = 0;
    /// The observed result, or the current activity while the step is running.
    QString message = {};
    QString remedy = {}; ///< Advice for the user. It is empty if the step has passed.
};

/// Returns the untranslated name of a test event step for the JSON output, such as "sign-in".
QString eventStepKindName(TestEventStepKind kind);
QString eventStepOutcomeName(TestEventStepOutcome outcome);
/// Returns the translated name of a step, such as "Sign in".
QString eventStepTitle(TestEventStepKind kind);

struct TestEventResult {
    /// The steps in the order in which they ended. The steps after a failure are left out.
    QList<TestEventStep> eventSteps = {};
    /// True if the event of every receiver was stored and found, and the stream was removed.
    bool hasPassed = false;
    QString summary = {}; ///< The result as one translated sentence.
};

/// Returns the overall result of `eventSteps`. `wasCancelled` is true if further steps may be
/// missing.
TestEventResult summarizeTestEvent(const QList<TestEventStep> &eventSteps, bool wasCancelled);

} // namespace das
