#include "base/support/fileio.h"
#include "frame/page/dialogs.h"
#include "frame/session/plansession.h"
#include "frame/session/windowlog.h"
#include "support/programdocs.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/testedwindow.h"
#include "support/testmain.h"

#include <QApplication>
#include <QDesktopServices>
#include <QProcess>
#include <QTextBrowser>

using namespace Qt::StringLiterals;

namespace das::tst_wizardhelp {

using namespace test;

namespace {

const QString kProgram = u"das-setup-wizard"_s;

struct ProcessOutput {
    int exitCode = -1;
    QString out;
    QString err;
};

ProcessOutput runWizard(const QStringList &arguments)
{
    QProcess process;
    process.start(test::wizardProgram(), arguments);
    if (!process.waitForFinished())
        return {};
    return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()),
            QString::fromUtf8(process.readAllStandardError())};
}

QStringList pageIds()
{
    PlanSession session;
    const auto contents = test::testedWindowContents(session);
    QStringList ids{u"start"_s};
    for (const PageEntry &entry : contents->pages)
        ids.append(entry.id);
    return ids;
}

} // namespace

/// Checks that the wizard's --help, its man page and the shell completions list the same options
/// and pages.
class TestWizardHelp : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void help_lists_every_page();
    void help_needs_no_display();
    void usage_error_is_explained();
    void man_page_lists_all_options_and_pages();
    void bash_completes_all_options_and_pages();
    void logs_of_the_last_starts_are_kept_and_printed_only_on_request();
    void help_opens_the_folder_of_the_logs();

public slots:
    void recordUrl(const QUrl &url) { m_openedUrl = url; }

private:
    QSet<QString> m_options;
    QUrl m_openedUrl;
};

void TestWizardHelp::initTestCase()
{
    m_options = longOptionsIn(runWizard({u"--help"_s}).out);
    QVERIFY(m_options.contains({u"--help"_s, u"--page"_s, u"--screenshots"_s}));
}

void TestWizardHelp::help_lists_every_page()
{
    const ProcessOutput help = runWizard({u"--help"_s});
    QCOMPARE(help.exitCode, 0);
    QVERIFY(help.out.simplified().contains(pageIds().join(u", "_s)));
}

void TestWizardHelp::help_needs_no_display()
{
    for (const QString &option : {u"--help"_s, u"--version"_s})
        QCOMPARE(
            QProcess::execute(u"env"_s, {u"-uQT_QPA_PLATFORM"_s, u"-uDISPLAY"_s,
                                         u"-uWAYLAND_DISPLAY"_s, test::wizardProgram(), option}),
            0);
}

void TestWizardHelp::usage_error_is_explained()
{
    const ProcessOutput outputForUnknownPage = runWizard({u"--page"_s, u"nonsense"_s});
    QCOMPARE(outputForUnknownPage.exitCode, 2);
    QVERIFY(outputForUnknownPage.err.contains(u"Unknown page nonsense. Pages: start, product, "_s));
    const ProcessOutput outputForUnknownOption = runWizard({u"--frob"_s});
    QCOMPARE(outputForUnknownOption.exitCode, 2);
    QVERIFY(outputForUnknownOption.err.contains(u"frob"_s));
}

void TestWizardHelp::man_page_lists_all_options_and_pages()
{
    const QString manPage = manPageSource(kProgram);
    QCOMPARE(longOptionsIn(manPage), m_options);
    static const QRegularExpression manPageEntryPattern(u"^\\.TP\n([a-z-]+)$"_s,
                                                        QRegularExpression::MultilineOption);
    QStringList ids;
    for (const auto &match : manPageEntryPattern.globalMatch(manSection(manPage, u".SH PAGES"_s)))
        ids.append(match.captured(1));
    QCOMPARE(ids, pageIds());
}

void TestWizardHelp::bash_completes_all_options_and_pages()
{
    QCOMPARE(longOptionsIn(bashCompletions({kProgram, u"-"_s}).join(u' ')), m_options);
    QCOMPARE(bashCompletions({kProgram, u"--page"_s, {}}), pageIds());
    QCOMPARE(bashCompletions({kProgram, u"--page"_s, u"="_s, u"d"_s}),
             (QStringList{u"databases"_s, u"deployment-synchronizer"_s}));
}

void TestWizardHelp::logs_of_the_last_starts_are_kept_and_printed_only_on_request()
{
    QDir folder(QDir::homePath() + u"/.local/state/das-setup"_s);
    QVERIFY(folder.removeRecursively() && folder.mkpath(u"."_s));
    for (int i = 0; i < 12; ++i)
        QVERIFY_OK(writeFile(folder.filePath(u"das-setup-%1.log"_s.arg(i)), {}, kPublicFileMode));
    QVERIFY_OK(writeFile(folder.filePath(u"notes.txt"_s), {}, kPublicFileMode));

    // The program ends at once, because it cannot open the plan.
    QVERIFY(!runWizard({u"missing.dasplan"_s}).err.contains("das.window"_L1));
    QCOMPARE(folder.entryList(QDir::Files).size(), 11);
    QVERIFY(folder.exists(u"notes.txt"_s));
    const QString log = folder.entryInfoList({u"das-setup-*-*.log"_s}).value(0).filePath();
    QVERIFY(readFile(log).value_or("").contains("das.window: das-setup-wizard "));
    QVERIFY(!QFile::permissions(log).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    QVERIFY(runWizard({u"--verbose"_s, u"missing.dasplan"_s}).err.contains("das.window"_L1));
}

void TestWizardHelp::help_opens_the_folder_of_the_logs()
{
    QWidget window;
    window.resize(1180, 800);
    window.show();
    Dialogs(&window).showHelp(u"Title"_s, u"Text"_s, {});
    auto *browser = window.findChild<QTextBrowser *>();
    QDesktopServices::setUrlHandler(u"file"_s, this, "recordUrl");
    QTest::keyClick(browser, Qt::Key_Tab);
    QTest::keyClick(browser, Qt::Key_Return);
    QDesktopServices::unsetUrlHandler(u"file"_s);
    QCOMPARE(m_openedUrl, QUrl::fromLocalFile(windowLogFolder()));
    QVERIFY(browser->toPlainText().startsWith("Text"_L1));
}

const test::Registration<TestWizardHelp, QApplication> registration;

} // namespace das::tst_wizardhelp

#include "tst_wizardhelp.moc"
