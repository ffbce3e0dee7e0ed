#include "base/support/languages.h"
#include "frame/look/appstyle.h"
#include "support/pagewalker.h"
#include "support/pseudolocale.h"
#include "support/testmain.h"

#include <QApplication>
#include <QScopeGuard>
#include <QSettings>
#include <QTest>
#include <QTranslator>

using namespace Qt::StringLiterals;

namespace das::tst_translatedpages {

using test::describeTexts;
using test::failIfNotEmpty;
using test::kDefaultWindowSize;
using test::PageWalker;
using test::settleLayouts;

namespace {

constexpr QSize kSmallWindowSize(1024, 700);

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

/// Checks in every language that no text is clipped, and that no shortcut key is used twice on a
/// page.
class TestTranslatedPages : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QApplication::setStyle(new AppStyle); }

    void cleanup()
    {
        useLanguage(u"en"_s);
        QApplication::setLayoutDirection(Qt::LeftToRight);
    }

    void translated_texts_are_not_clipped_data()
    {
        addLanguageRows();
        QTest::newRow("pseudo") << QString();
    }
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

private:
    static void addLanguageRows()
    {
        QTest::addColumn<QString>("code");
        for (const Language &language : languages())
            QTest::newRow(qPrintable(language.code)) << language.code;
    }
};

const test::Registration<TestTranslatedPages, QApplication> registration;

} // namespace das::tst_translatedpages

#include "tst_translatedpages.moc"
