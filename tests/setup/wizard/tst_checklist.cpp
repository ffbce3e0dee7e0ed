#include "frame/widgets/checklist.h"
#include "frame/widgets/controls.h"
#include "support/testmain.h"

#include <QApplication>
#include <QBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_checklist {

namespace {

using State = CheckRow::State;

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
