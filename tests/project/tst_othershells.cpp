#include "cli/operate/commands.h"
#include "support/programdocs.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

using namespace Qt::StringLiterals;

namespace das::tst_othershells {

using namespace test;

namespace {

const QString kProgram = u"das-setup"_s;
const QString kWizardProgram = u"das-setup-wizard"_s;

QStringList sorted(QStringList list)
{
    list.sort();
    return list;
}

} // namespace

/// Tests the completions of fish and zsh. tst_completion and tst_wizardhelp test those of bash.
class TestOtherShells : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("fish");
        DAS_NEEDS_PROGRAM("zsh");
    }

    void fish_and_zsh_offer_the_commands_options_and_pages_that_bash_offers()
    {
        QList<QStringList> lines{{kProgram, {}},
                                 {kProgram, u"--"_s},
                                 {kWizardProgram, u"--"_s},
                                 {kWizardProgram, u"--page"_s, {}}};
        for (const Command &command : allCommands())
            lines.append({kProgram, command.name, u"--"_s});
        for (const QStringList &line : std::as_const(lines)) {
            const QStringList offers = sorted(bashCompletions(line));
            QCOMPARE(sorted(fishCompletions(line)), offers);
            QCOMPARE(sorted(zshCompletions(line)), offers);
        }
    }

    void fish_completes_option_values()
    {
        const QTemporaryDir folder;
        createFilesToComplete(folder);
        const auto completionsFor = [&](const QString &line) {
            return fishCompletions({kProgram, line}, folder.path());
        };
        QCOMPARE(completionsFor(u"check "_s).first(), u"orders.dasplan"_s);
        QCOMPARE(completionsFor(u"bundle orders.dasplan --out "_s), QStringList{u"folder/"_s});
        QCOMPARE(completionsFor(u"diff orders.dasplan --node re"_s),
                 (QStringList{u"receiver1"_s, u"receiver2"_s}));
        QCOMPARE(completionsFor(u"status orders.dasplan --logs dashboard=ot"_s),
                 QStringList{u"dashboard=other.txt"_s});
        QCOMPARE(completionsFor(u"test orders.dasplan --only mysql,s"_s),
                 QStringList{u"mysql,svn"_s});
        QCOMPARE(completionsFor(u"sample --product wso2das-3.1"_s),
                 QStringList{u"wso2das-3.1.0"_s});
    }

    void zsh_completes_option_values()
    {
        const QTemporaryDir folder;
        createFilesToComplete(folder);
        const auto completionsFor = [&](const QString &line) {
            return zshCompletions({kProgram, line}, folder.path());
        };
        QCOMPARE(completionsFor(u"check o"_s), QStringList{u"orders.dasplan"_s});
        QCOMPARE(completionsFor(u"bundle orders.dasplan --out "_s), QStringList{u"folder"_s});
        QCOMPARE(completionsFor(u"diff orders.dasplan --node re"_s),
                 (QStringList{u"receiver1"_s, u"receiver2"_s}));
        QCOMPARE(completionsFor(u"status orders.dasplan --logs dash"_s),
                 QStringList{u"dashboard"_s});
        QCOMPARE(completionsFor(u"test orders.dasplan --only hbase,s"_s), QStringList{u"svn"_s});
        QCOMPARE(completionsFor(u"sample --product=wso2das-3.1"_s),
                 QStringList{u"wso2das-3.1.0"_s});
        QVERIFY(!QFile::exists(folder.filePath(u"folder/owned"_s)));
    }
};

const test::Registration<TestOtherShells> registration;

} // namespace das::tst_othershells

#include "tst_othershells.moc"
