#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "operate/status/hostscript.h"
#include "support/serverprocess.h"
#include "support/shelltext.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_hostscripttext {

/// Tests that the script for a host is complete, and passes ShellCheck.
class TestHostScriptText : public QObject {
    Q_OBJECT

    static QByteArray script()
    {
        const ProductProfile &profile = *profileById(u"wso2das-3.0.0"_s);
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, profile.id);
        return hostScript(NodeNeeds(profile, plan), plan.nodes.first(), u"true"_s);
    }

private slots:
    void script_passes_shellcheck()
    {
        DAS_NEEDS_PROGRAM("shellcheck");
        const QByteArray findings = test::shellCheckFindings(script());
        QVERIFY2(findings.isEmpty(), findings.constData());
    }

    void script_defines_the_functions_that_it_calls()
    {
        QCOMPARE(test::undefinedShellFunctions(QString::fromUtf8(script())), QStringList());
    }
};

const test::Registration<TestHostScriptText> registration;

} // namespace das::tst_hostscripttext

#include "tst_hostscripttext.moc"
