#include "frame/look/appstyle.h"
#include "frame/look/colours.h"
#include "frame/look/grid.h"
#include "frame/look/icons.h"
#include "frame/widgets/checklist.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/pagebody.h"
#include "support/testmain.h"

#include <QApplication>
#include <QBoxLayout>
#include <QDir>
#include <QImage>
#include <QListView>
#include <QPainter>
#include <QPushButton>
#include <QScrollBar>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_look {

namespace {

QPalette createPalette(QRgb window, QRgb base, QRgb text)
{
    QPalette palette{QColor(window)};
    palette.setColor(QPalette::Base, QColor(base));
    palette.setColor(QPalette::WindowText, QColor(text));
    palette.setColor(QPalette::Text, QColor(text));
    return palette;
}

qreal luminance(const QColor &colour)
{
    const auto srgbToLinear = [](qreal channel) {
        return channel <= 0.03928 ? channel / 12.92 : std::pow((channel + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * srgbToLinear(colour.redF()) + 0.7152 * srgbToLinear(colour.greenF()) +
           0.0722 * srgbToLinear(colour.blueF());
}

/// Returns the contrast ratio of two colours, as WCAG defines it.
qreal contrastRatio(const QColor &a, const QColor &b)
{
    const qreal luminanceA = luminance(a) + 0.05;
    const qreal luminanceB = luminance(b) + 0.05;
    return std::max(luminanceA, luminanceB) / std::min(luminanceA, luminanceB);
}

} // namespace

class TestAppearance : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QApplication::setStyle(new AppStyle); }

    void item_view_follows_each_change_between_dark_and_light()
    {
        QWidget window;
        auto *view = new QListView(&window);
        usePaleSelectionColour(*view);
        for (const bool isDarkTheme : {true, false, true, false}) {
            const QPalette theme = themePalette(isDarkTheme);
            QApplication::setPalette(theme);
            QTRY_COMPARE(view->palette().color(QPalette::Base), theme.color(QPalette::Base));
            QCOMPARE(view->palette().color(QPalette::Highlight), selectionBackgroundColour(theme));
        }
    }

    void main_button_is_filled_only_while_it_is_enabled()
    {
        QPushButton button(u"Deploy"_s);
        const auto fill = [&button] { return button.grab().toImage().pixelColor(8, 8); };
        QVERIFY(fill() != accentColour(button.palette()));
        setEmphasis(button, ButtonEmphasis::Main);
        QCOMPARE(fill(), accentColour(button.palette()));
        button.setEnabled(false);
        QVERIFY(fill() != accentColour(button.palette()));
    }

    void scroll_area_has_an_edge_only_where_it_cuts_its_content()
    {
        PageBody body;
        body.contentLayout()->addSpacing(400);
        body.resize(200, 100);
        body.show();
        const auto edges = [&body] {
            const QImage image = body.grab().toImage();
            const auto hasEdge = [&image](int y) {
                return image.pixel(50, y) != image.pixel(50, image.height() / 2);
            };
            return QList{hasEdge(0), hasEdge(image.height() - 1)};
        };
        QCOMPARE(edges(), QList({false, true}));
        body.verticalScrollBar()->setValue(body.verticalScrollBar()->maximum());
        QCOMPARE(edges(), QList({true, false}));
        body.resize(200, 500);
        QCOMPARE(edges(), QList({false, false}));
    }

    void list_shows_its_focus_without_a_frame_and_only_to_a_keyboard_user()
    {
        QWidget window;
        auto *column = new QVBoxLayout(&window);
        auto *button = new QPushButton(u"Deploy"_s);
        auto *list = new CheckList(u"list"_s, {}, CheckList::Appearance::Framed);
        list->setRows({{u"row"_s, State::Passed, u"HBase responds"_s}});
        column->addWidget(button);
        column->addWidget(list);
        window.show();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        const QImage plain = list->grab().toImage();
        QTest::keyClick(button, Qt::Key_Tab);
        const QImage focused = list->grab().toImage();
        QVERIFY(focused != plain);
        const QRect besideBar = plain.rect().adjusted(plain.width() / 4, 0, 0, 0);
        QCOMPARE(focused.copy(besideBar), plain.copy(besideBar));

        QTest::mouseClick(button, Qt::LeftButton);
        list->setFocus();
        QCOMPARE(list->grab().toImage(), plain);
    }

    void mnemonic_is_underlined_only_with_alt()
    {
        QPushButton button(u"&Next"_s);
        const QImage plain = button.grab().toImage();
        QTest::keyPress(&button, Qt::Key_Alt);
        QVERIFY(button.grab().toImage() != plain);
        QTest::keyRelease(&button, Qt::Key_Alt);
        QCOMPARE(button.grab().toImage(), plain);
    }

    void values_keep_their_order_in_right_to_left_layouts_data()
    {
        QTest::addColumn<QString>("text");
        // In the expected text, [ and ] stand for the invisible Unicode characters that begin and
        // end a bidirectional isolate.
        QTest::addColumn<QString>("drawn");
        const auto addCase = [](const QString &text, const QString &isolatedText) {
            QTest::addRow("%s", qPrintable(text)) << text << isolatedText;
        };
        addCase(u"/dfs/data"_s, u"[/dfs/data]"_s);
        addCase(u"+25 \u22125"_s, u"[+25 \u22125]"_s);
        addCase(u"Thrift \u20687611, 7711\u2069"_s, u"[Thrift 7611, 7711]"_s);
        addCase(u"Server (MySQL)."_s, u"[Server (MySQL).]"_s);
        addCase(u"&\u062d\u0641\u0638"_s, u"&\u062d\u0641\u0638"_s);
        addCase(u"\u0641\u064a /etc/hosts."_s, u"\u0641\u064a [/etc/hosts]."_s);
        addCase(u"\u0641\u064a lib, B 1, 2"_s, u"\u0641\u064a [lib], [B 1, 2]"_s);
        addCase(u"\u0641\u064a (lib/a.jar): 5"_s, u"\u0641\u064a ([lib/a.jar]): [5]"_s);
    }
    void values_keep_their_order_in_right_to_left_layouts()
    {
        QFETCH(const QString, text);
        QCOMPARE(withBidiIsolates(text), text);
        QApplication::setLayoutDirection(Qt::RightToLeft);
        const QString isolatedText = withBidiIsolates(text);
        QApplication::setLayoutDirection(Qt::LeftToRight);
        QTEST(QString(isolatedText).replace(QChar(0x2066), u'[').replace(QChar(0x2069), u']'),
              "drawn");
    }

    void arabic_text_with_a_latin_word_fits_into_its_measured_height()
    {
        const QString text = u"\u0641\u064a Hadoop \u064a\u062c"_s;
        const QFont font(u"DejaVu Sans"_s, 20);
        const int height = QFontMetrics(font).size(0, text).height();
        QImage image(400, 2 * height, QImage::Format_RGB32);
        image.fill(Qt::white);
        const QImage blank = image.copy(0, height, image.width(), height);
        QPainter painter(&image);
        painter.setFont(font);
        QApplication::setLayoutDirection(Qt::RightToLeft);
        AppStyle().drawItemText(&painter, image.rect(), Qt::AlignTop, themePalette(false), true,
                                text, QPalette::Text);
        QApplication::setLayoutDirection(Qt::LeftToRight);
        QCOMPARE(image.copy(0, height, image.width(), height), blank);
    }

    void text_colours_have_enough_contrast_data()
    {
        QTest::addColumn<QPalette>("palette");
        QTest::newRow("light") << themePalette(false);
        QTest::newRow("dark") << themePalette(true);
    }
    void text_colours_have_enough_contrast()
    {
        QFETCH(const QPalette, palette);
        const QColor window = palette.color(QPalette::Window);
        const QColor base = palette.color(QPalette::Base);
        QCOMPARE_GE(contrastRatio(secondaryTextColour(palette), window), 4.5);
        QCOMPARE_GE(contrastRatio(secondaryTextColour(palette), selectionBackgroundColour(palette)),
                    4.5);
        QCOMPARE_GE(contrastRatio(palette.color(QPalette::PlaceholderText), base), 4.5);
        QCOMPARE_GE(contrastRatio(textOnAccentColour(palette), accentColour(palette)), 4.5);
        QCOMPARE_GE(contrastRatio(outlineColour(palette), base), 3.0);
        QCOMPARE_GE(contrastRatio(successColour(palette), window), 4.5);
        for (const Severity severity : {Severity::Warning, Severity::Error, Severity::Hint}) {
            const QColor colour = severityColour(severity, palette);
            QCOMPARE_GE(contrastRatio(colour, window), 4.5);
            QCOMPARE_GE(contrastRatio(colour, severityBackgroundColour(severity, palette)), 4.5);
        }
        for (const Role role : allRoles())
            QCOMPARE_GE(contrastRatio(roleColour(role, palette), base), 4.5);
        const QColor text = palette.color(QPalette::Text);
        for (const DiffColour colour : {DiffColour::AddedLine, DiffColour::AddedWords,
                                        DiffColour::RemovedLine, DiffColour::RemovedWords})
            QCOMPARE_GE(contrastRatio(text, diffColour(colour, palette)), 4.5);
        QCOMPARE_GE(contrastRatio(text, itemViewPalette(palette).color(QPalette::Highlight)), 4.5);
    }

    void every_icon_is_drawn_data()
    {
        QTest::addColumn<QString>("name");
        QVERIFY(!icon(u"ok"_s).isNull()); // Loading one icon registers the resource file.
        const QStringList files = QDir(u":/das/icons"_s).entryList({u"*.svg"_s});
        QVERIFY(files.size() > 30);
        for (const QString &file : files)
            QTest::newRow(qPrintable(file)) << file.chopped(4);
    }
    void every_icon_is_drawn()
    {
        QFETCH(const QString, name);
        const QColor colour(Qt::red);
        const QImage image = iconPixmap(name, colour, Qt::blue, QSize(16, 16), 2)
                                 .toImage()
                                 .convertToFormat(QImage::Format_ARGB32);
        QCOMPARE(image.size(), QSize(32, 32));
        bool hasPixelInIconColour = false;
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x)
                hasPixelInIconColour = hasPixelInIconColour || image.pixelColor(x, y) == colour;
        }
        QVERIFY(hasPixelInIconColour);
    }

    void icon_follows_the_palette()
    {
        const QIcon copyIcon = icon(u"copy"_s);
        const QPalette originalPalette = QApplication::palette();
        QApplication::setPalette(createPalette(0xeff0f1, 0xffffff, 0x232629));
        const QImage lightImage = copyIcon.pixmap(16).toImage();
        QPalette dark = createPalette(0x2a2e32, 0x1b1e20, 0xfcfcfc);
        dark.setColor(QPalette::ButtonText, Qt::white);
        QApplication::setPalette(dark);
        const QImage darkImage = copyIcon.pixmap(16).toImage();
        QApplication::setPalette(originalPalette);
        QVERIFY(lightImage != darkImage);
    }

    void arrows_are_mirrored_in_right_to_left_layouts()
    {
        const auto renderIcon = [](const QString &name) { return icon(name).pixmap(16).toImage(); };
        for (const QString &name : {u"chevronright"_s, u"chevronleft"_s, u"chevrondown"_s}) {
            const QImage leftToRightImage = renderIcon(name);
            QApplication::setLayoutDirection(Qt::RightToLeft);
            const QImage rightToLeftImage = renderIcon(name);
            QApplication::setLayoutDirection(Qt::LeftToRight);
            QCOMPARE(rightToLeftImage, name == "chevrondown"_L1
                                           ? leftToRightImage
                                           : leftToRightImage.mirrored(true, false));
        }
    }

    void mnemonic_is_removed_from_a_name()
    {
        QCOMPARE(withoutMnemonic(u"Save &as..."_s), u"Save as..."_s);
        QCOMPARE(withoutMnemonic(u"保存(&S)..."_s), u"保存..."_s);
        QCOMPARE(withoutMnemonic(u"Driver (JDBC)"_s), u"Driver (JDBC)"_s);
    }

    void layout_spacing_grows_with_the_font_size()
    {
        QFont font = QApplication::font();
        font.setPointSizeF(10);
        const Grid grid(font);
        const Grid gridForLargerFont(scaledFont(font, 1.5));
        QCOMPARE_GT(gridForLargerFont.lines(), grid.lines());
        QCOMPARE_GT(gridForLargerFont.chars(10), grid.chars(10));
        QCOMPARE(scaledFont(font, 0.9).pointSizeF(), 9.0);
    }
};

const test::Registration<TestAppearance, QApplication> registration;

} // namespace das::tst_look

#include "tst_look.moc"
