#include "frame/widgets/checklist.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/pagebody.h"
#include "support/testmain.h"

#include <QApplication>
#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_checklist {

namespace {

CheckRow passedRow(const QString &id)
{
    return {.id = id, .state = State::Passed, .title = id + u" responds"_s};
}

} // namespace

class TestCheckList : public QObject {
    Q_OBJECT

private slots:
    void field_keeps_the_focus_while_other_results_arrive()
    {
        CheckList list(u"list"_s, u"Results"_s);
        auto *field = new QLineEdit;
        const CheckRow question{
            .id = u"password"_s, .state = State::Error, .title = u"Enter it"_s, .field = field};
        list.setRows({question});
        list.show();
        QVERIFY(QTest::qWaitForWindowActive(&list));
        field->setFocus();
        list.setRows({passedRow(u"HBase"_s), question});
        QVERIFY(field->hasFocus());
        QCOMPARE(list.accessibleDescription(), u"HBase responds. Error: Enter it."_s);

        list.setRows({passedRow(u"HBase"_s)});
        QVERIFY(list.hasFocus());
        QVERIFY(!field->isVisible());
        list.setRows({question});
        QVERIFY(field->isVisible());
    }

    void text_keeps_its_last_line_at_every_width_data()
    {
        QTest::addColumn<QStringList>("buttons");
        QTest::addColumn<int>("fieldWidth");
        QTest::newRow("text") << QStringList() << 0;
        QTest::newRow("long word") << QStringList(u"Datenbankverbindungseinstellungen"_s) << 0;
        QTest::newRow("two buttons")
            << QStringList({u"Treiber herunterladen"_s, u"Dateien auswählen..."_s}) << 0;
        QTest::newRow("wide field") << QStringList() << 260;
    }
    void text_keeps_its_last_line_at_every_width()
    {
        QFETCH(const QStringList, buttons);
        QFETCH(const int, fieldWidth);
        const QString text =
            u"Der Server hat die Anmeldung abgelehnt, weil das Passwort nicht stimmt. "_s;
        CheckRow row{u"row"_s, State::Error, text, text.repeated(2)};
        for (const QString &button : buttons)
            row.actions.append({button, button, [] {}});
        if (fieldWidth > 0) {
            row.field = new QLineEdit;
            row.field->setMinimumWidth(fieldWidth);
        }
        auto *list = new CheckList(u"list"_s, u"Results"_s);
        list->setRows({row});
        PageBody body;
        body.contentLayout()->addWidget(list);
        body.contentLayout()->addStretch();
        body.show();
        for (int width = 400; width >= 180; width -= 5) {
            body.resize(width, 150);
            for (int pass = 0; pass < 5; ++pass)
                QCoreApplication::processEvents();
            for (const QLabel *label : list->findChildren<QLabel *>()) {
                QVERIFY2(label->height() >= label->heightForWidth(label->width()) &&
                             label->parentWidget()->rect().contains(label->geometry()) &&
                             list->rect().contains(label->parentWidget()->geometry()),
                         qPrintable(u"at a width of %1"_s.arg(width)));
            }
        }
    }

    void button_may_remove_its_own_row()
    {
        CheckList list(u"list"_s, u"Results"_s);
        const auto correct = [&list] { list.setRows({passedRow(u"HDFS"_s)}); };
        list.setRows({{.id = u"jars"_s,
                       .state = State::Warning,
                       .title = u"A jar is missing"_s,
                       .actions = {{u"Download"_s, u"download"_s, correct}}}});
        list.findChild<QPushButton *>(u"download"_s)->click();
        QCOMPARE(list.findChild<QPushButton *>(u"download"_s), nullptr);
        QCOMPARE(list.accessibleDescription(), u"HDFS responds."_s);
    }

    void new_button_appears_together_with_its_text()
    {
        CheckList list(u"list"_s, u"Results"_s);
        CheckRow row = passedRow(u"HBase"_s);
        list.setRows({row});
        list.show();
        row.actions = {{u"Details"_s, u"details"_s, [] {}}};
        list.setRows({row});
        QVERIFY(list.findChild<QPushButton *>(u"details"_s)->isVisible());
    }

    void row_that_is_removed_at_once_opens_no_window()
    {
        CheckList list(u"list"_s, u"Results"_s);
        list.show();
        list.setRows({passedRow(u"HBase"_s)});
        list.setRows({});
        QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
        for (const QWidget *window : QApplication::topLevelWidgets())
            QCOMPARE(window->isVisible(), window == &list);
    }

    void panel_keeps_its_size_however_many_results_arrive()
    {
        QWidget page;
        auto *panel = new CheckPanel(u"Connection"_s, u"list"_s, newButton(u"Test"_s, {}));
        auto *layout = new QVBoxLayout(&page);
        layout->addWidget(panel);
        layout->addStretch(1);
        page.resize(500, 900);
        page.show();
        const QRect emptyGeometry = panel->geometry();
        QList<CheckRow> rows;
        for (int i = 0; i < 30; ++i)
            rows.append(passedRow(QString(300, u'x') + QString::number(i)));
        panel->list()->setRows(rows);
        QCoreApplication::processEvents();
        QCOMPARE(panel->geometry(), emptyGeometry);
    }
};

const test::Registration<TestCheckList, QApplication> registration;

} // namespace das::tst_checklist

#include "tst_checklist.moc"
