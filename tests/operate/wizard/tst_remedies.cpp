#include "cli/frame/commandlineremedies.h"
#include "cli/operate/clusterremedies.h"
#include "frame/session/windowremedies.h"
#include "operate/cluster/clusterremedies.h"
#include "operate/logs/knownerrors.h"
#include "support/testmain.h"

#include <QRegularExpression>
#include <QTest>

namespace das::tst_remedies {

namespace {

/// Checks the two wordings of all remedies up to `last`. The compiler reports a missing case.
template <typename Kind>
void verifyWordings(Kind last, RemedyWording<Kind> ofWindow, RemedyWording<Kind> ofCommandLine)
{
    static const QRegularExpression commandOrOption(u"das-setup | --[a-z]"_s);
    for (int i = 0; i <= int(last); ++i) {
        const QString inWindow = ofWindow(Kind(i), u"one"_s, u"two"_s);
        const QString inTerminal = ofCommandLine(Kind(i), u"one"_s, u"two"_s);
        QVERIFY2(!inWindow.isEmpty() && !inTerminal.isEmpty(), qPrintable(QString::number(i)));
        QVERIFY2(inWindow != inTerminal, qPrintable(inWindow));
        QVERIFY2(!inWindow.contains(commandOrOption), qPrintable(inWindow));
        QVERIFY2(!(inWindow + inTerminal).contains(u'%'), qPrintable(inWindow + inTerminal));
    }
}

} // namespace

class TestRemedies : public QObject {
    Q_OBJECT

private slots:
    void both_front_ends_word_each_remedy_in_their_own_way()
    {
        verifyWordings(Remedy::SaveKeyBeforeUndo, wordRemedyForWindow, wordRemedyForCommandLine);
        verifyWordings(ClusterRemedy::IndexAgain, wordClusterRemedyForWindow,
                       wordClusterRemedyForCommandLine);
    }

    void no_remedy_of_a_known_error_names_a_command_in_the_window()
    {
        remedyWording<ClusterRemedy> = wordClusterRemedyForWindow;
        for (const KnownError &error : knownErrors()) {
            const QString remedy = error.translatedFix();
            QVERIFY2(!remedy.contains("das-setup "_L1), qPrintable(error.id + u": "_s + remedy));
        }
    }
};

const test::Registration<TestRemedies> registration;

} // namespace das::tst_remedies

#include "tst_remedies.moc"
