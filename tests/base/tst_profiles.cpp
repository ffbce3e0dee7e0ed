#include "base/profile/profilecatalog.h"
#include "base/profile/profilereader.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_profiles {

namespace {

QByteArray profileXmlWith(const QByteArray &content)
{
    return R"(<profile id="x" title="X" version-line="X v1" kernels="1" configuration="conf" launcher="bin/x.sh"
         driver-folder="lib" bundle-folder="dropins" patterns="custom">
)" + content +
           "\n</profile>\n";
}

Result<QByteArray> rejectAllIncludes(const QString &name)
{
    return fail(u"there is no part "_s + name);
}

} // namespace

class TestProfiles : public QObject {
    Q_OBJECT

private slots:
    void built_in_profiles_are_valid()
    {
        const Result<QList<ProductProfile>> profiles = loadProfiles();
        QVERIFY_OK(profiles);
        QVERIFY(profiles->size() >= 3);
        for (const ProductProfile &profile : *profiles) {
            QVERIFY2(!profile.files.isEmpty(), qPrintable(profile.id));
            QVERIFY2(!profile.ports.isEmpty(), qPrintable(profile.id));
            QCOMPARE(profileById(profile.id)->title, profile.title);
        }
    }

    void unknown_id_has_no_profile() { QCOMPARE(profileById(u"wso2das-9"), nullptr); }

    void errors_are_reported_with_their_line_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("message");
        const auto addRow = [](const char *name, const QByteArray &content,
                               const QString &message) {
            QTest::newRow(name) << profileXmlWith(content) << message;
        };
        addRow("unknown element", "<files/>", u"x.xml:3: unknown element <files>"_s);
        addRow("unknown kind", "<file path='a' kind='yaml'/>",
               u"x.xml:3: there is no kind \"yaml\""_s);
        addRow("unknown edit", "<file path='a' kind='xml'><delete/></file>",
               u"x.xml:3: there is no edit <delete>"_s);
        addRow("unknown attribute", "<file path='a' kind='xml' mode='1'/>",
               u"x.xml:3: <file> has no attribute mode"_s);
        addRow("missing attribute",
               "<file path='a' kind='xml'><set id='a' at='/a' why='w'/></file>",
               u"x.xml:3: <set> needs the attribute value"_s);
        addRow(
            "unknown fact",
            "<file path='a' kind='xml'>\n<set id='a' at='/a' value='${no.fact}' why='w'/></file>",
            u"x.xml:4: there is no fact \"no.fact\""_s);
        addRow("unknown flag", "<file path='a' kind='xml' when='node.is'/>",
               u"x.xml:3: there is no flag fact \"node.is\""_s);
        addRow("unknown list", "<copy id='a' for-each='jars' to='lib' why='w'/>",
               u"x.xml:3: there is no list fact \"jars\""_s);
        addRow("item outside its list",
               "<file path='a' kind='xml'><set id='a' at='/a' value='${item.ip}' why='w'/></file>",
               u"x.xml:3: there is no fact \"item.ip\""_s);
        addRow(
            "id twice",
            "<file path='a' kind='xml'><set id='a' at='/a' value='' why='w'/>\n<set id='a' at='/b' "
            "value='' "
            "why='w'/></file>",
            u"x.xml:4: the id \"a\" is used twice"_s);
        addRow("port without a number", "<port id='p' number='http' users='people' what='w'/>",
               u"x.xml:3: \"http\" is not a number"_s);
        addRow("port with unknown users", "<port id='p' number='1' users='all' what='w'/>",
               u"x.xml:3: users must be one of"_s);
        addRow("unknown part", "<use part='nothing'/>", u"x.xml:3: there is no part nothing"_s);
        addRow("broken path",
               "<file path='a' kind='xml'><set id='a' at='/a[b' value='' why='w'/></file>",
               u"x.xml:3"_s);
        addRow("broken XML", "\n<file></port>", u"x.xml:4: "_s);
        addRow("attribute twice", "<use part='a' part='b'/>", u"x.xml:3: Attribute"_s);
        addRow("first of several unknown attributes", "<use part='a' z='' b='' y='' c=''/>",
               u"x.xml:3: <use> has no attribute b"_s);
        addRow("element in an empty element",
               "<port id='p' number='1' users='none' what='w'>\n<port/></port>",
               u"x.xml:4: unknown element <port>"_s);
        addRow("text between edits", "<file path='a' kind='xml'>set</file>",
               u"x.xml:3: <file> takes no text"_s);
        addRow("not a boolean", "\n\n<file path='a' kind='xml' optional='yes'/>",
               u"x.xml:5: \"yes\" is not true or false"_s);
        addRow("fragment outside CDATA",
               "<file path='a' kind='xml'>\n<ensure id='a' at='/a' why='w'>&lt;a/></ensure></file>",
               u"x.xml:4: <ensure> must contain exactly one CDATA section"_s);
        QTest::newRow("unknown pattern") << QByteArray(profileXmlWith("").replace("custom", "ring"))
                                         << u"x.xml:2: there is no pattern \"ring\""_s;
        QTest::newRow("other root")
            << QByteArray("<product/>") << u"x.xml:1: the root element must be <profile>"_s;
    }

    void errors_are_reported_with_their_line()
    {
        QFETCH(QByteArray, content);
        QFETCH(QString, message);
        QVERIFY_ERROR(readProfile(content, u"x.xml"_s, rejectAllIncludes), message);
    }

    void duplicate_id_in_a_part_is_reported_with_the_file_of_the_part()
    {
        const QByteArray readElementXml = "<read id='a' file='f' at='/a'/>";
        const auto readPart = [&readElementXml](const QString & /*name*/) -> Result<QByteArray> {
            return QByteArray("<part>\n" + readElementXml + "</part>");
        };
        QVERIFY_ERROR(
            readProfile(profileXmlWith(readElementXml + "<use part='p'/>"), u"x.xml"_s, readPart),
            u"parts/p.xml:2: the id \"a\" is used twice"_s);
    }

    void fragment_keeps_its_white_space_quotes_and_attribute_order()
    {
        const QByteArray fragment = "\n<a z='1'  b=\"2\">\n\t<b></b> \n\n  <c>&quot;</c>\n</a>\n";
        const Result<ProductProfile> profile = readProfile(
            profileXmlWith(
                "<file path='a' kind='xml'><ensure id='a' at='/a' why='w'>\n  <![CDATA[" +
                fragment + "]]>\n</ensure></file>"),
            u"x.xml"_s, rejectAllIncludes);
        QVERIFY_OK(profile);
        QCOMPARE(profile->files.first().edits.first().op.value.toUtf8(), fragment);
    }

    void circular_include_of_profile_parts_is_refused()
    {
        const auto readPart = [](const QString &name) -> Result<QByteArray> {
            return name == "a"_L1 ? "<part>\n<use part='b'/></part>"_ba
                                  : "<part><use part='a'/></part>"_ba;
        };
        QVERIFY_ERROR(readProfile(profileXmlWith("<use part='a'/>"), u"x.xml"_s, readPart),
                      u"parts/b.xml:1: the part a is used in itself"_s);
    }
};

const test::Registration<TestProfiles> registration;

} // namespace das::tst_profiles

#include "tst_profiles.moc"
