#include "frame/widgets/fieldhelp.h"

#include "base/plan/sampleplan.h"
#include "frame/page/planpage.h"
#include "support/pagewalker.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QListWidget>
#include <QTableView>
#include <QTextBlock>
#include <QTextBrowser>

using namespace Qt::StringLiterals;

namespace das::tst_fieldhelp {

namespace {

struct WizardWithAllPagesVisited : test::WizardDriver {
    WizardWithAllPagesVisited()
        : test::WizardDriver(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s))
    {
        for (const QString &id : wizard().stepIds())
            session().visitedSteps().add(id);
    }

    QString pressF1AndReadHelp()
    {
        dialogs().shownDialogTexts.clear();
        QTest::keyClick(&wizard(), Qt::Key_F1);
        return dialogs().shownDialogTexts.value(0);
    }
};

bool isInputWidget(const QWidget &widget)
{
    // The line edit inside a spin box does not count as a separate input.
    return (qobject_cast<const QLineEdit *>(&widget) != nullptr &&
            qobject_cast<const QAbstractSpinBox *>(widget.parent()) == nullptr) ||
           qobject_cast<const QAbstractSpinBox *>(&widget) != nullptr ||
           qobject_cast<const QCheckBox *>(&widget) != nullptr ||
           qobject_cast<const QComboBox *>(&widget) != nullptr ||
           qobject_cast<const QListWidget *>(&widget) != nullptr;
}

/// Returns the titles of the editable columns that have no help text.
QStringList columnsWithoutHelp(const QTableView &table)
{
    const QAbstractItemModel &model = *table.model();
    QStringList titles;
    for (int column = 0; column < model.columnCount(); ++column) {
        const Qt::ItemFlags flags = model.index(0, column).flags();
        const bool isEditable =
            table.editTriggers() != QAbstractItemView::NoEditTriggers &&
            (flags.testFlag(Qt::ItemIsEditable) || flags.testFlag(Qt::ItemIsUserCheckable));
        if (isEditable &&
            model.headerData(column, Qt::Horizontal, Qt::WhatsThisRole).toString().isEmpty())
            titles.append(model.headerData(column, Qt::Horizontal).toString());
    }
    return titles;
}

} // namespace

class TestFieldHelp : public QObject {
    Q_OBJECT

private slots:
    void every_input_has_help()
    {
        WizardWithAllPagesVisited driver;
        int inputCount = 0;
        for (const QString &id : driver.wizard().stepIds()) {
            for (const QWidget *widget : driver.wizard().page(id)->findChildren<QWidget *>()) {
                if (!isInputWidget(*widget))
                    continue;
                ++inputCount;
                QVERIFY2(!widget->whatsThis().isEmpty(),
                         qPrintable(id + u' ' + widget->objectName()));
                QVERIFY2(!widget->toolTip().isEmpty() && !widget->accessibleDescription().isEmpty(),
                         qPrintable(id + u' ' + widget->objectName()));
            }
        }
        QVERIFY2(inputCount >= 30, qPrintable(QString::number(inputCount)));
    }

    void tool_tip_is_plain_text_in_short_lines()
    {
        QWidget field;
        setHelp(field, u"Options <b> & such as useSSL=false. "_s.repeated(5));
        const QStringList lines = field.toolTip().split(u'\n');
        QVERIFY(lines.size() >= 2);
        for (const QString &line : lines)
            QVERIFY2(line.size() < 90, qPrintable(line));
        QCOMPARE(lines.join(u' '), field.whatsThis().trimmed());
    }

    void every_editable_column_has_help()
    {
        WizardWithAllPagesVisited driver;
        int tableCount = 0;
        for (const QString &id : driver.wizard().stepIds()) {
            for (const QTableView *table : driver.wizard().page(id)->findChildren<QTableView *>()) {
                QCOMPARE(columnsWithoutHelp(*table), QStringList());
                ++tableCount;
            }
        }
        QVERIFY2(tableCount >= 3, qPrintable(QString::number(tableCount)));
    }

    void f1_explains_the_page_and_the_fields_on_screen()
    {
        WizardWithAllPagesVisited driver;
        for (const QString &id : driver.wizard().stepIds()) {
            QVERIFY(driver.wizard().goToStep(id));
            const PlanPage *page = driver.wizard().page(id);
            QVERIFY(page->helpText() != page->PlanPage::helpText());
            const QString help = driver.pressF1AndReadHelp();
            QVERIFY2(help.startsWith(page->heading() + u": "_s + page->helpText()),
                     qPrintable(help));
        }
        driver.wizard().goToStep(u"databases"_s);
        QVERIFY(driver.pressF1AndReadHelp().contains(u"\nHost: The host of the database server"_s));
        driver.click(u"showDatabasesButton"_s);
        QVERIFY(driver.pressF1AndReadHelp().contains(u"\nDatabase: The name of the database"_s));
        QVERIFY(!driver.pressF1AndReadHelp().contains(u"\nURL: "_s));
        driver.click(u"advancedButton"_s);
        test::settleLayouts();
        driver.click(u"editUrlButton"_s);
        QVERIFY(driver.pressF1AndReadHelp().contains(u"\nURL: The JDBC URL"_s));
        QVERIFY(!driver.pressF1AndReadHelp().contains(u"\nHost: "_s));
    }

    void help_text_is_shown_verbatim()
    {
        QWidget window;
        window.show();
        Dialogs dialogs(&window);
        dialogs.showHelp(u"Databases"_s, u"All nodes share them."_s,
                         {{u"URL options"_s, u"Such as <a>=b & c."_s}});
        auto *view = window.findChild<QTextBrowser *>(u"helpText"_s);
        QVERIFY(view != nullptr && view->isVisible());
        QCOMPARE(view->toPlainText().section(u'\n', 0, 2),
                 u"All nodes share them.\nURL options\nSuch as <a>=b & c."_s);
        QTest::keyClick(view, Qt::Key_Escape);
        QTRY_VERIFY(window.findChild<QTextBrowser *>(u"helpText"_s) == nullptr);
    }

    void help_of_the_start_page_is_the_guide()
    {
        WizardWithAllPagesVisited driver;
        SetupWizard &wizard = driver.wizard();
        Dialogs dialogs(&wizard);
        wizard.setDialogs(dialogs);
        wizard.showStartPage();
        QTest::keyClick(&wizard, Qt::Key_F1);
        const auto *view = driver.find<QTextBrowser>(u"helpText"_s);
        QVERIFY(view->isVisible());
        QVERIFY(view->document()->toHtml().contains("first-cluster.md"_L1));
    }

    void help_opens_beside_the_page_and_follows_it()
    {
        WizardWithAllPagesVisited driver;
        SetupWizard &wizard = driver.wizard();
        Dialogs dialogs(&wizard);
        wizard.setDialogs(dialogs);
        wizard.resize(1366, 768);
        wizard.goToField(u"ssh/user"_s);
        QTest::keyClick(&wizard, Qt::Key_F1);
        const QWidget *panel = driver.find(u"helpPanel"_s);
        QCOMPARE(panel->window(), &wizard);
        QTRY_VERIFY(
            wizard.currentPage()->mapTo(&wizard, wizard.currentPage()->rect().topRight()).x() <
            panel->x());
        const auto *view = driver.find<QTextBrowser>(u"helpText"_s);
        for (QTextBlock block = view->document()->begin(); block.isValid(); block = block.next())
            QVERIFY2(block.text().count(u' ') < 50, qPrintable(block.text()));
        driver.saveScreenshot(u"help-panel"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(driver.step(), u"nodes"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        QVERIFY(driver.find(u"sshUserEdit"_s)->hasFocus());

        wizard.showHelp();
        QVERIFY(wizard.goToStep(u"security"_s));
        QCOMPARE(driver.find(u"helpText"_s)->accessibleName(), u"Security"_s);
        driver.find<QTextBrowser>(u"helpText"_s)
            ->setSource(QUrl(u"qrc:/das/guide/first-cluster.md"_s));
        driver.saveScreenshot(u"help-guide"_s);
    }

    void last_line_of_the_help_opens_the_guide()
    {
        QWidget window;
        window.show();
        Dialogs dialogs(&window);
        dialogs.showHelp(u"Databases"_s, {}, {});
        auto *view = window.findChild<QTextBrowser *>(u"helpText"_s);
        QTextCursor endCursor(view->document());
        endCursor.movePosition(QTextCursor::End);
        QStringList links{endCursor.charFormat().anchorHref()};
        // Iterate by index, because the loop appends to `links`.
        for (qsizetype i = 0; i < links.size(); ++i) {
            view->setSource(view->source().resolved(QUrl(links[i])));
            QVERIFY2(view->toPlainText().size() > 200, qPrintable(links[i]));
            if (i > 0)
                continue;
            for (QTextBlock block = view->document()->begin(); block.isValid();
                 block = block.next())
                for (const QTextLayout::FormatRange &formatRange : block.textFormats())
                    if (formatRange.format.isAnchor())
                        links.append(view->source()
                                         .resolved(QUrl(formatRange.format.anchorHref()))
                                         .toString());
        }
        QVERIFY(links.size() > 8);
    }

    void focused_field_comes_first_in_the_help()
    {
        WizardWithAllPagesVisited driver;
        driver.wizard().goToField(u"cluster/domain"_s);
        driver.find(u"sparkSymbolicLinkEdit"_s)->setFocus();
        QCOMPARE(driver.pressF1AndReadHelp()
                     .section(driver.wizard().currentPage()->helpText(), 1)
                     .section(u':', 0, 0),
                 u"\nSymbolic link"_s);
    }

    void accessible_description_changes_while_the_field_has_an_error()
    {
        WizardWithAllPagesVisited driver;
        driver.wizard().goToField(u"cluster/domain"_s);
        const auto *domain = driver.find<QLineEdit>(u"clusterDomainEdit"_s);
        const QString help = domain->accessibleDescription();
        driver.fill(u"clusterDomainEdit"_s, {});
        QVERIFY(domain->accessibleDescription() != help);
        driver.fill(u"clusterDomainEdit"_s, u"a"_s);
        QCOMPARE(domain->accessibleDescription(), help);
    }
};

const test::Registration<TestFieldHelp, QApplication> registration;

} // namespace das::tst_fieldhelp

#include "tst_fieldhelp.moc"
