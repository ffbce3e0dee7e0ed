// Checks the window in every language: each text can be translated, no text is clipped, and no
// shortcut key is used twice on a page.
#include "bundle/samplepackzip.h"
#include "connections/connectiontests.h"
#include "look/appstyle.h"
#include "page/planpage.h"
#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "review/diffview.h"
#include "support/languages.h"
#include "support/pseudolocale.h"
#include "support/testmain.h"
#include "support/windowtexts.h"
#include "support/wizarddriver.h"
#include "window/wizardwindow.h"

#include <QApplication>
#include <QSettings>
#include <QTest>
#include <QTranslator>

namespace das::tst_languages {

using namespace Qt::StringLiterals;

namespace {

constexpr QSize kDefaultWindowSize(1180, 800);
constexpr QSize kSmallWindowSize(1024, 700);

/// Notices whether any widget is laid out while the object exists.
class LayoutRequestSpy : public QObject {
public:
    LayoutRequestSpy() { qApp->installEventFilter(this); }

    bool hasSeenRequest = false;

protected:
    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        hasSeenRequest |= event->type() == QEvent::LayoutRequest;
        return false;
    }
};

/// Processes events until the layouts are at rest. That can take several passes, because a layout
/// whose size changes asks the layout around it for another one.
void settleLayouts()
{
    QVERIFY(QTest::qWaitFor(
        [] {
            LayoutRequestSpy spy;
            QTest::qWait(0);
            return !spy.hasSeenRequest;
        },
        test::kBackgroundWorkTimeoutMs));
}

/// Shows the pages of the wizard one after the other, with the sample plan.
class PageWalker {
public:
    PageWalker()
    {
        ConnectionTests::of(session).setTaskFactory(
            [](const ProbeInput &) { return QList<ProbeTask>(); });
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        plan.source = writeSamplePack(settings.path(u"pack"_s)).value_or(QString());
        session.start(plan);
    }

    template <typename Inspector>
    void visitPages(Inspector inspect)
    {
        WizardWindow window(session);
        SetupWizard &wizard = window.wizard();
        wizard.resize(kDefaultWindowSize);
        wizard.show();
        for (const QString &id : wizard.stepIds()) {
            session.markStepVisited(id);
            QVERIFY(wizard.goToStep(id));
            QTRY_VERIFY(wizard.page(id)->status().state != StepState::Running);
            settleLayouts();
            inspect(wizard, id);
        }
        wizard.goToField(u"cluster/domain"_s);
        settleLayouts();
        inspect(wizard, u"nodes"_s);
        wizard.showStartPage();
        settleLayouts();
        inspect(wizard, u"all clusters"_s);
    }

    test::TemporarySettings settings;
    PlanSession session;
};

QString describeTexts(const QString &page, const QList<test::WindowText> &texts)
{
    QString lines;
    for (const test::WindowText &windowText : texts)
        lines += page + u": "_s + windowText.place + u": "_s + windowText.text + u'\n';
    return lines;
}

/// If `lines` is not empty, prints it and fails the test. QVERIFY2 is not used, because it
/// truncates long messages.
void failIfNotEmpty(const QString &lines)
{
    if (lines.isEmpty())
        return;
    for (const QString &line : lines.split(u'\n', Qt::SkipEmptyParts))
        qWarning("%s", qPrintable(line));
    QFAIL("see the lines above");
}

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

/// A translator that removes the keyboard mnemonic (&) from untranslated texts. This keeps the test
/// from reporting clashes between English and translated mnemonics.
class UntranslatedMnemonicRemover : public QTranslator {
public:
    QString translate(const char *context, const char *source, const char *disambiguation,
                      int count) const override
    {
        const bool isUntranslated =
            QByteArrayView(context).startsWith("das") &&
            QTranslator::translate(context, source, disambiguation, count).isEmpty();
        return isUntranslated ? QString::fromUtf8(source).remove(u'&') : QString();
    }
};

} // namespace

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

    void translated_texts_are_not_clipped_data() { addLanguageRows(); }
    void translated_texts_are_not_clipped()
    {
        QFETCH(QString, code);
        test::PseudoTranslator pseudoTranslator;
        if (code.isEmpty())
            QVERIFY(QCoreApplication::installTranslator(&pseudoTranslator));
        PageWalker pageWalker;
        QSettings().setValue(u"window/language"_s, code.isEmpty() ? u"en"_s : code);
        applySavedLanguage();
        // The text about missing jars is longest on a computer without Maven.
        const auto restorePath = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", QFile::encodeName(pageWalker.settings.path(u"no-programs"_s)));
        QString clippedTextsReport;
        pageWalker.visitPages([&clippedTextsReport](SetupWizard &wizard, const QString &page) {
            for (const QSize &size : {kDefaultWindowSize, kSmallWindowSize, wizard.minimumSize()}) {
                wizard.resize(size);
                settleLayouts();
                clippedTextsReport += describeTexts(page, test::truncatedTexts(wizard));
            }
        });
        failIfNotEmpty(clippedTextsReport);
    }

    void shortcuts_are_unique_on_each_page_data() { addLanguageRows(); }
    void shortcuts_are_unique_on_each_page()
    {
        QFETCH(QString, code);
        PageWalker pageWalker;
        QSettings().setValue(u"window/language"_s, code);
        applySavedLanguage();
        UntranslatedMnemonicRemover mnemonicRemover;
        if (code != "en"_L1) {
            QVERIFY(mnemonicRemover.load(u":/das/das-setup_%1.qm"_s.arg(code)));
            QVERIFY(QCoreApplication::installTranslator(&mnemonicRemover));
        }
        QString duplicateMnemonicsReport;
        pageWalker.visitPages(
            [&duplicateMnemonicsReport](SetupWizard &wizard, const QString &page) {
                duplicateMnemonicsReport += describeTexts(page, test::duplicateMnemonics(wizard));
            });
        failIfNotEmpty(duplicateMnemonicsReport);
    }

    void language_can_be_changed_while_the_window_is_open()
    {
        PageWalker pageWalker;
        WizardWindow window(pageWalker.session);
        window.wizard().show();
        pageWalker.session.markStepVisited(u"nodes"_s);
        QVERIFY(window.wizard().goToStep(u"nodes"_s));
        pageWalker.session.update(u"change"_s,
                                  [](ClusterPlan &plan) { plan.cluster.domain.clear(); });
        const ClusterPlan planBefore = pageWalker.session.plan();
        const QString englishMessage = pageWalker.session.issues().first().message;
        const QString heading = window.wizard().page(u"databases"_s)->heading();

        emit window.wizard().languageChosen(u"de"_s);
        QTRY_VERIFY(window.wizard().page(u"databases"_s)->heading() != heading);
        QCOMPARE(window.wizard().currentStepId(), u"nodes"_s);
        QVERIFY(window.wizard().isVisible());
        QVERIFY(pageWalker.session.plan() == planBefore);
        QVERIFY(pageWalker.session.undoStack().canUndo());
        QVERIFY(pageWalker.session.issues().first().message != englishMessage);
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

private:
    static void addLanguageRows()
    {
        QTest::addColumn<QString>("code");
        for (const Language &language : languages())
            QTest::newRow(qPrintable(language.code)) << language.code;
        if (qstrcmp(QTest::currentTestFunction(), "translated_texts_are_not_clipped_data") == 0)
            QTest::newRow("pseudo") << QString();
    }
};

const test::Registration<TestLanguages, QApplication> registration;

} // namespace das::tst_languages

#include "tst_languages.moc"
