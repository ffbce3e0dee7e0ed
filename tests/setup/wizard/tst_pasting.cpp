#include "base/plan/planjson.h"
#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/connectiontests.h"
#include "setup/nodes/nodetable.h"
#include "setup/rules/initialplan.h"
#include "support/resultmacros.h"
#include "support/sitefiles.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QAbstractButton>
#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QSpinBox>

using namespace Qt::StringLiterals;

namespace das::tst_pasting {

namespace {

const QString kPassword = u"Zr8cNv61Qa5"_s;
const QString kJdbcUrl =
    u"jdbc:mysql://db2.example.com:3307/orders?user=das&password=%1&requireSSL=true"_s.arg(
        kPassword);
const QString kSvnUrl = u"svn://das:%1@svn.example.com/repo"_s.arg(kPassword);

void paste(QWidget *target, const QString &text)
{
    QApplication::clipboard()->setText(text);
    target->setFocus();
    QTest::keySequence(target, QKeySequence::Paste);
}

/// A window with a new plan for the seven nodes, which contacts no server.
class NewCluster : public test::WizardDriver {
public:
    explicit NewCluster(const QString &step,
                        const ClusterPlan &plan = createInitialPlan(Pattern::FullyDistributed,
                                                                    u"wso2das-3.0.0"_s))
        : WizardDriver(plan)
    {
        session().connectionTests().setTaskFactory(
            [](const ProbeInput &) { return QList<ProbeTask>(); });
        QObject::connect(&session(), &PlanSession::planChanged, &wizard(),
                         [this] { m_everyPlan += planToJson(session().plan()); });
        wizard().goToStep(step);
    }

    const ClusterPlan &plan() { return session().plan(); }
    PlanPage &page() { return *wizard().currentPage(); }
    /// Returns true if the plan has ever contained the beginning of kPassword.
    bool hasPlanSeenPassword() const { return m_everyPlan.contains("Zr"); }
    QString password(const QString &name) { return session().passwords().all().value(name); }
    QString barText()
    {
        return page().findChild<QLabel *>(u"inputTitle"_s)->text() + u'\n' +
               page().findChild<QLabel *>(u"inputDetail"_s)->text();
    }
    void undoInBar() { page().findChild<QAbstractButton *>(u"undoInputButton"_s)->click(); }
    /// Returns each node as "ID=address".
    QString nodes()
    {
        QStringList texts;
        for (const NodePlan &node : plan().nodes)
            texts.append(node.id + u'=' + node.ip);
        return texts.join(u' ');
    }

    void pasteIntoCell(int row, NodeColumn column, const QString &text)
    {
        auto *table = find<NodeTable>(u"nodesTable"_s);
        table->goToCell(table->model()->index(row, int(column)));
        paste(table, text);
    }
    /// Writes the files, and drops them on the page.
    void drop(const QMap<QString, QString> &textByName)
    {
        QList<QUrl> urls;
        for (const auto &[name, text] : textByName.asKeyValueRange()) {
            urls.append(QUrl::fromLocalFile(files().path(name)));
            QVERIFY_OK(writeFile(files().path(name), text.toUtf8(), kPublicFileMode));
        }
        QMimeData data;
        data.setUrls(urls);
        QDragEnterEvent enter({5, 5}, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(&page(), &enter);
        QVERIFY(enter.isAccepted());
        QDropEvent release({5, 5}, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(&page(), &release);
    }

private:
    QByteArray m_everyPlan;
};

} // namespace

/// Tests what the pages take from the clipboard and from dropped files.
class TestPasting : public QObject {
    Q_OBJECT

private slots:
    void table_fills_the_nodes_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("firstNodes");
        const int address = int(NodeColumn::Address);
        const QString two = u"das1=10.0.0.1 das2=10.0.0.2 analyzer1= "_s;
        QTest::newRow("empty cell") << address << u"10.0.0.1\r\n\r\n10.0.0.3\r\n"_s
                                    << u"receiver1=10.0.0.1 receiver2= analyzer1=10.0.0.3 "_s;
        QTest::newRow("two columns") << address << u"das1\t10.0.0.1\r\ndas2\t10.0.0.2\r\n"_s << two;
        QTest::newRow("names") << int(NodeColumn::Id) << u"das1\r\ndas2\r\ndas3\r\n"_s
                               << u"das1= das2= das3= analyzer2= "_s;
        QTest::newRow("heading")
            << address
            << u"Name\tAddress\tRole\ndas1\t10.0.0.1\tReceiver\ndas2\t10.0.0.2\tReceiver"_s << two;
        QTest::newRow("hosts file")
            << address << u"10.0.0.1 das1.example.com das1\n10.0.0.2 das2.example.com das2"_s
            << two;
        QTest::newRow("known names in another order")
            << address << u"analyzer1,10.0.0.3\nReceiver1,10.0.0.1"_s
            << u"receiver1=10.0.0.1 receiver2= analyzer1=10.0.0.3 "_s;
    }

    void table_fills_the_nodes()
    {
        QFETCH(const int, column);
        QFETCH(const QString, text);
        QFETCH(const QString, firstNodes);
        NewCluster window(u"nodes"_s);
        const ClusterPlan before = window.plan();
        window.pasteIntoCell(0, NodeColumn(column), text);
        QCOMPARE(window.nodes().left(firstNodes.size()), firstNodes);
        QCOMPARE(window.plan().nodes.size(), 7);
        QCOMPARE(window.plan().deploymentSync.autoCommitNodeId, window.plan().nodes[0].id);
        QVERIFY(window.barText().contains("rows taken"_L1));
        window.undoInBar();
        QVERIFY(window.plan() == before);
    }

    void longer_table_adds_nodes()
    {
        NewCluster window(u"nodes"_s);
        window.pasteIntoCell(6, NodeColumn::Id,
                             u"web;10.0.0.7;dashboard\nspark;10.0.0.8;analyzer, indexer"_s);
        QCOMPARE(window.plan().nodes.size(), 8);
        const NodePlan added = window.plan().nodes.last();
        QCOMPARE((QStringList{added.id, added.hostName, added.ip}),
                 (QStringList{u"spark"_s, u"spark"_s, u"10.0.0.8"_s}));
        QCOMPARE(added.roles, Role::Analyzer | Role::Indexer);
    }

    void ambiguous_table_changes_nothing()
    {
        NewCluster window(u"nodes"_s);
        window.pasteIntoCell(0, NodeColumn::Address,
                             u"a\t10.0.0.1\t192.0.2.1\nb\t10.0.0.2\t192.0.2.2"_s);
        QVERIFY(!window.session().isModified());
        QVERIFY(window.barText().contains("several columns of addresses"_L1));
    }

    void url_is_taken_apart_in_every_field_data()
    {
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("passwordName");
        QTest::newRow("JDBC") << u"databases"_s << kJdbcUrl << QString(kDatabasePasswordName);
        QTest::newRow("Subversion")
            << u"deployment-synchronizer"_s << kSvnUrl << QString(kSvnPasswordName);
    }

    void url_is_taken_apart_in_every_field()
    {
        QFETCH(const QString, step);
        QFETCH(const QString, url);
        QFETCH(const QString, passwordName);
        NewCluster window(step);
        window.session().passwords().set(passwordName, u"earlier"_s);
        window.page().findChild<QAbstractButton *>(u"advancedButton"_s)->click();
        const ClusterPlan before = window.plan();
        paste(&window.page(), url);
        const ClusterPlan expected = window.plan();
        QVERIFY(planToJson(expected).contains(".example.com") &&
                planToJson(expected).contains("\"das\""));
        window.undoInBar();
        for (QLineEdit *field : window.page().findChildren<QLineEdit *>()) {
            const bool takesText = field->echoMode() == QLineEdit::Normal && !field->isReadOnly() &&
                                   qobject_cast<QSpinBox *>(field->parent()) == nullptr;
            for (const bool isTyped : {false, true}) {
                if (!field->isVisible() || (isTyped && !takesText))
                    continue;
                if (isTyped) {
                    window.fill(field->objectName(), url);
                    emit field->editingFinished();
                } else {
                    paste(field, url);
                }
                QVERIFY2(window.plan() == expected, qPrintable(field->objectName()));
                QCOMPARE(window.password(passwordName), kPassword);
                QVERIFY(!window.barText().contains(kPassword));
                window.session().undoStack().undo();
                QVERIFY2(window.plan() == before, qPrintable(field->objectName()));
                QCOMPARE(window.password(passwordName), u"earlier"_s);
            }
        }
        QVERIFY(!window.hasPlanSeenPassword());
    }

    void url_on_another_page_loses_its_password()
    {
        NewCluster window(u"nodes"_s);
        paste(&window.page(), kPassword);
        window.pasteIntoCell(0, NodeColumn::Address, kJdbcUrl);
        window.wizard().goToStep(u"event-store"_s);
        paste(window.find(u"hdfsEdit"_s), kSvnUrl);
        paste(window.find(u"zookeeperQuorumEdit"_s), kJdbcUrl);
        QVERIFY(window.plan().eventStore.hdfs.contains("svn.example.com"_L1));
        QVERIFY(!window.hasPlanSeenPassword());
    }

    void typed_password_leaves_the_field_url()
    {
        NewCluster window(u"databases"_s);
        window.click(u"advancedButton"_s);
        window.click(u"editUrlButton"_s);
        auto *field = window.find<QLineEdit>(u"databaseUrlEdit"_s);
        QTest::keyClicks(field, u"jdbc:mysql://das:%1@db1:3307/{database}?a=1"_s.arg(kPassword));
        emit field->editingFinished();
        QCOMPARE(field->text(), u"jdbc:mysql://db1:3307/{database}?a=1"_s);
        QCOMPARE(window.password(kDatabasePasswordName), kPassword);
        QVERIFY(!window.hasPlanSeenPassword());
    }

    void cell_takes_the_database_of_a_url()
    {
        NewCluster window(u"databases"_s);
        QVERIFY(window.page().focusField(u"databases/users/name"_s));
        paste(window.find(u"databasesTable"_s), kJdbcUrl);
        QCOMPARE(window.plan().databases.users.name, u"orders"_s);
        QCOMPARE(window.plan().connection().port, 3307);
    }

    void context_menu_pastes_as_the_keyboard_does()
    {
        NewCluster window(u"databases"_s);
        auto *field = window.find<QLineEdit>(u"mysqlHostEdit"_s);
        QApplication::clipboard()->setText(u"db1:3307/orders"_s);
        QContextMenuEvent event(QContextMenuEvent::Mouse, {5, 5}, field->mapToGlobal(QPoint(5, 5)));
        QApplication::sendEvent(field, &event);
        QTest::keyClick(field->findChild<QMenu *>(), Qt::Key_P);
        QCOMPARE(field->text(), u"db1"_s);
        QCOMPARE(window.plan().connection().port, 3307);
        QVERIFY(window.barText().contains("The database orders was not taken"_L1));
    }

    void quorum_gives_its_port_and_znode_to_their_fields()
    {
        NewCluster window(u"event-store"_s);
        paste(window.find(u"zookeeperQuorumEdit"_s), u"a:2182,b:2182,c:2182/hbase-unsecure"_s);
        const EventStorePlan store = window.plan().eventStore;
        QCOMPARE(window.find<QLineEdit>(u"zookeeperQuorumEdit"_s)->text(), u"a, b, c"_s);
        QCOMPARE(store.zookeeperPort, 2182);
        QCOMPARE(window.find<QLineEdit>(u"znodeEdit"_s)->text(), u"/hbase-unsecure"_s);
        QCOMPARE(store.hdfs + store.hbaseMaster, QString());
    }

    void site_file_is_no_quorum()
    {
        NewCluster window(u"event-store"_s);
        paste(window.find(u"zookeeperQuorumEdit"_s), test::kHBaseSite);
        QCOMPARE(window.plan().eventStore.zookeeperQuorum.size(), 3);
        QVERIFY(window.barText().contains("Add core-site.xml"_L1));
    }

    void paste_button_says_why_it_takes_nothing()
    {
        NewCluster window(u"event-store"_s);
        window.click(u"advancedButton"_s);
        QApplication::clipboard()->setText(u"just words"_s);
        window.click(u"pasteHostsButton"_s);
        QVERIFY(window.barText().contains("no row with the name"_L1));
        QApplication::clipboard()->setText(u"\"a\",\"10.0.0.1\"\r\n\"b\",\"10.0.0.2\"\r\n"_s);
        window.click(u"pasteHostsButton"_s);
        QCOMPARE(window.plan().hosts.size(), 2);
    }

    void first_guide_is_entered_without_typing()
    {
        NewCluster window(u"nodes"_s);
        QString sheet = u"Orders cluster;;\r\nRole;Server;IP address\r\n"_s;
        for (const NodePlan &node : samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s).nodes)
            sheet += u"%1;%2;%3\r\n"_s.arg(roleNames(node.roles).first(), node.hostName, node.ip);
        window.drop({{u"servers.csv"_s, sheet}});
        window.saveScreenshot(u"pasted-nodes"_s);
        QVERIFY(window.page().isComplete());
        window.wizard().goToStep(u"databases"_s);
        paste(window.find(u"mysqlHostEdit"_s), kJdbcUrl);
        window.saveScreenshot(u"pasted-databases"_s);
        QVERIFY(window.page().isComplete());
        window.wizard().goToStep(u"event-store"_s);
        window.saveScreenshot(u"pasted-event-store-before"_s);
        window.drop({{u"hbase-site.xml"_s, test::kHBaseSite},
                     {u"core-site.xml"_s, test::kCoreSite},
                     {u"hdfs-site.xml"_s, test::kHdfsSite}});
        window.saveScreenshot(u"pasted-event-store"_s);
        QVERIFY(window.page().isComplete());
        QCOMPARE(window.plan().eventStore.hdfs, u"hdfs://analytics"_s);
        window.wizard().goToStep(u"deployment-synchronizer"_s);
        paste(window.find(u"svnUrlEdit"_s), kSvnUrl);
        window.saveScreenshot(u"pasted-synchronizer"_s);
        QVERIFY(window.page().isComplete());
        QVERIFY(!window.hasPlanSeenPassword());
    }

    void every_key_of_a_service_has_a_field()
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        plan.deploymentSync.url = u"http://svn.example.com/repo"_s;
        plan.registry.mount = RegistryMountMode::DiscardExisting;
        NewCluster window(u"databases"_s, plan);
        const QMap<QString, QString> stepByPrefix{
            {u"connections/"_s, u"databases"_s},
            {u"databases/users/"_s, u"databases"_s},
            {u"registry/mount"_s, u"databases"_s},
            {u"eventStore/"_s, u"event-store"_s},
            {u"deploymentSync/"_s, u"deployment-synchronizer"_s}};
        // Other tests cover the fields of the other types of server, and the cards.
        static const QRegularExpression elsewhere(
            u"/(service|sid|instance|innoDb)$|main/url$|Store/kind$"_s);
        for (const auto &[prefix, step] : stepByPrefix.asKeyValueRange()) {
            window.wizard().goToStep(step);
            for (const PlanValue &value : allPlanValues(plan)) {
                if (value.key.startsWith(prefix) && !value.key.contains(elsewhere))
                    QVERIFY2(window.page().focusField(value.key), qPrintable(value.key));
            }
            window.saveScreenshot(u"all-fields-"_s + step);
        }
    }

    void invalid_pool_setting_is_named_and_not_stored()
    {
        NewCluster window(u"databases"_s);
        window.click(u"advancedButton"_s);
        auto *field = window.find<QLineEdit>(u"poolEdit"_s);
        QTest::keyClicks(field, u"maxActive=80, testOnBorrow=true, maxWaits=5"_s);
        emit field->editingFinished();
        QCOMPARE(window.plan().connection().pool,
                 (QVariantMap{{u"maxActive"_s, 80}, {u"testOnBorrow"_s, true}}));
        QVERIFY(
            std::ranges::any_of(window.page().findChildren<QLabel *>(), [](const QLabel *label) {
                return label->isVisible() && label->text().contains("maxWaits"_L1);
            }));
    }
};

const test::Registration<TestPasting, QApplication> registration;

} // namespace das::tst_pasting

#include "tst_pasting.moc"
