#include "base/plan/planjson.h"
#include "base/support/languages.h"
#include "frame/look/appstyle.h"
#include "frame/page/planpage.h"
#include "frame/window/wizardwindow.h"
#include "setup/changes/diffview.h"
#include "support/pagewalker.h"
#include "support/pseudolocale.h"
#include "support/testmain.h"
#include "support/windowtexts.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QSettings>
#include <QTest>

namespace das::tst_languages {

using namespace Qt::StringLiterals;

using test::describeTexts;
using test::failIfNotEmpty;
using test::PageWalker;

namespace {

/// Returns true if `text` is the same in every language, such as the name of a product, file, key,
/// user or host.
bool isLanguageNeutral(const QString &text, const QString &plan)
{
    static const QRegularExpression englishWordsPattern(
        u"[A-Za-z]{2,} [a-z]{2,}|^[A-Z]?[a-z]{3,}$"_s);
    static const QStringList productNames{u"Subversion"_s, u"Spark"_s,  u"HBase master"_s,
                                          u"Hazelcast"_s,  u"sample"_s, u"Oracle"_s};
    return !englishWordsPattern.match(text).hasMatch() || productNames.contains(text) ||
           plan.contains(text);
}

} // namespace

/// Checks that each text of the window can be translated, and that the language can be changed.
/// tst_translatedpages checks the pages in each language.
class TestLanguages : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QApplication::setStyle(new AppStyle); }

    void cleanup()
    {
        useLanguage(u"en"_s);
        QApplication::setLayoutDirection(Qt::LeftToRight);
    }

    void every_text_can_be_translated()
    {
        test::PseudoTranslator pseudoTranslator;
        QVERIFY(QCoreApplication::installTranslator(&pseudoTranslator));
        PageWalker pageWalker;
        const QString plan = QString::fromUtf8(planToJson(pageWalker.session.plan()));
        QString untranslatedTextsReport;
        int translatedTextCount = 0;
        pageWalker.visitPages([&](SetupWizard &wizard, const QString &page) {
            QList<test::WindowText> untranslatedTexts;
            for (const test::WindowText &windowText : test::visibleTextsInWindow(wizard)) {
                translatedTextCount +=
                    windowText.text.contains(test::kPseudoOpeningBracket) ? 1 : 0;
                if (!windowText.text.contains(test::kPseudoOpeningBracket) &&
                    !isLanguageNeutral(windowText.text, plan))
                    untranslatedTexts.append(windowText);
            }
            untranslatedTextsReport += describeTexts(page, untranslatedTexts);
        });
        failIfNotEmpty(untranslatedTextsReport);
        QVERIFY(translatedTextCount > 500);
    }

    void language_can_be_changed_while_the_window_is_open()
    {
        PageWalker pageWalker;
        WizardWindow window(pageWalker.session, *pageWalker.contents);
        window.wizard().show();
        pageWalker.session.visitedSteps().add(u"nodes"_s);
        QVERIFY(window.wizard().goToStep(u"nodes"_s));
        pageWalker.session.update(u"change"_s,
                                  [](ClusterPlan &plan) { plan.cluster.domain.clear(); });
        const ClusterPlan planBefore = pageWalker.session.plan();
        const QString englishMessage = pageWalker.session.issues().ofRules().first().message;
        const QString heading = window.wizard().page(u"databases"_s)->heading();

        emit window.wizard().languageChosen(u"de"_s);
        QTRY_VERIFY(window.wizard().page(u"databases"_s)->heading() != heading);
        QCOMPARE(window.wizard().currentStepId(), u"nodes"_s);
        QVERIFY(window.wizard().isVisible());
        QVERIFY(pageWalker.session.plan() == planBefore);
        QVERIFY(pageWalker.session.undoStack().canUndo());
        QVERIFY(pageWalker.session.issues().ofRules().first().message != englishMessage);
        QCOMPARE(savedLanguageCode(), u"de"_s);

        window.wizard().showStartPage();
        window.setLanguage(u"ar"_s);
        QVERIFY(window.wizard().isStartPageShown());
        QCOMPARE(QApplication::layoutDirection(), Qt::RightToLeft);
        window.setLanguage(u"en"_s);
        QCOMPARE(QApplication::layoutDirection(), Qt::LeftToRight);
        QCOMPARE(window.wizard().page(u"databases"_s)->heading(), heading);
    }

    void unknown_language_falls_back_to_english()
    {
        const test::TemporarySettings settings;
        QSettings().setValue(u"window/language"_s, u"xx"_s);
        applySavedLanguage();
        QCOMPARE(SetupWizard::tr("Saved"), u"Saved"_s);
    }

    void diff_stays_left_to_right_in_a_right_to_left_language()
    {
        PageWalker pageWalker;
        QSettings().setValue(u"window/language"_s, u"ar"_s);
        applySavedLanguage();
        const DiffView *diff = nullptr;
        pageWalker.visitPages([&diff](SetupWizard &wizard, const QString &page) {
            if (page != "review"_L1)
                return;
            diff = wizard.findChild<DiffView *>();
            QVERIFY(diff != nullptr);
            QCOMPARE(diff->layoutDirection(), Qt::LeftToRight);
            QCOMPARE(wizard.layoutDirection(), Qt::RightToLeft);
        });
        QVERIFY2(diff != nullptr, "the Review page was not visited");
    }
};

const test::Registration<TestLanguages, QApplication> registration;

} // namespace das::tst_languages

#include "tst_languages.moc"
