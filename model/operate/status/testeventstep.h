#pragma once

/// \file
/// The steps of a test event and their results, as sendTestEvent() reports them.

#include <QList>
#include <QString>

namespace das {

/// The steps of a test event, in the order in which they happen.
enum class TestEventStepKind : quint8 {
    Services, ///< A service that the event needs is down. This step is listed only if it fails.
    SignIn,   ///< DAS Setup signs in at a receiver, as a publisher does.
    /// Deploys the temporary event stream to a node, either directly or through Subversion.
    DeployStream,
    Send,    ///< A receiver acknowledges the event.
    Store,   ///< The REST API returns the event from the event store.
    Index,   ///< A search through the REST API finds the event.
    Query,   ///< A Spark query returns the event. A pack without Spark's console lacks this step.
    CleanUp, ///< The files of the test stream are removed from a node.
};

enum class TestEventStepOutcome : quint8 {
    /// The step is in progress. Only progress reports use this value, never the final result.
    Running,
    Passed,
    Failed,
    /// The REST API did not respond as expected, so the event may or may not have arrived.
    NotReadBack,
    Skipped, ///< The step was not tried. The message says why.
};

/// One step of a test event on one node. All texts are translated.
struct TestEventStep {
    TestEventStepKind kind = TestEventStepKind::SignIn;
    /// The ID of the node on which the step ran. For the steps Store and Index, it is the node
    /// whose REST API was queried for the event.
    QString node = {};
    /// The receiver to which the event was sent. Empty for the steps that run only once.
    QString receiver = {};
    TestEventStepOutcome outcome = TestEventStepOutcome::Running;
    /// The duration of the step. For the steps Store and Index, it is measured from the moment the
    /// event was sent.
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
    /// True if the whole test succeeded: each event that was sent could be read back, and the
    /// temporary event stream was removed afterwards.
    bool hasPassed = false;
    QString summary = {}; ///< The result as one translated sentence.
};

/// Combines the results of `eventSteps` into the overall result of the test. Set `wasCancelled` if
/// the user cancelled the test, so that `eventSteps` may be incomplete.
TestEventResult summarizeTestEvent(const QList<TestEventStep> &eventSteps, bool wasCancelled);

} // namespace das
