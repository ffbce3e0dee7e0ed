#include "setup/deploy/causelist.h"

#include "base/support/literals.h"
#include "frame/look/appstyle.h"
#include "frame/look/colours.h"
#include "frame/look/controlpainter.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/stateicon.h"
#include "setup/deploy/readinesspanel.h"

#include <QAbstractButton>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QTextLayout>
#include <QtMath>

namespace das {

namespace {

constexpr int kMaxCauseLines = 16;
const QString kLinkSuffix = u"\u00a0›"_s;

} // namespace

class CauseList::Line : public QAbstractButton {
public:
    Line()
    {
        QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        policy.setHeightForWidth(true);
        setSizePolicy(policy);
        setAttribute(Qt::WA_Hover);
        setCursor(Qt::PointingHandCursor);
        connect(this, &QAbstractButton::clicked, this, [this] {
            // The function is copied, because it may replace the row.
            const std::function<void()> trigger = m_row.actions.constFirst().trigger;
            trigger();
        });
    }

    void display(const CheckRow &row)
    {
        m_row = row;
        const CheckAction link = row.actions.value(0);
        setObjectName(link.objectName);
        setEnabled(!row.actions.isEmpty());
        setAccessibleName(spokenText(row));
        setAccessibleDescription(withoutMnemonic(link.text));
        setToolTip(QString(row.detail + u'\n' + accessibleDescription()).trimmed());
        m_icon->setIcon(row.icon.isEmpty() ? stateIconName(row.state) : row.icon);
        updateGeometry();
        update();
    }

    int heightForWidth(int width) const override
    {
        QTextLayout text;
        return layOut(text, width) + 2 * verticalMargin();
    }

    QSize sizeHint() const override { return {width(), heightForWidth(width())}; }

protected:
    void keyPressEvent(QKeyEvent *event) override
    {
        // Enter would otherwise reach the window's main button, and deploy.
        if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
            return click();
        QAbstractButton::keyPressEvent(event);
    }

    void resizeEvent(QResizeEvent * /*event*/) override
    {
        const QRect place({sideMargin(), verticalMargin()}, m_icon->sizeHint());
        m_icon->setGeometry(QStyle::visualRect(layoutDirection(), rect(), place));
    }

    void paintEvent(QPaintEvent * /*event*/) override
    {
        QStyleOption option;
        option.initFrom(this);
        option.state.setFlag(QStyle::State_Sunken, isDown());
        QPainter painter(this);
        if (isEnabled())
            ControlPainter(painter, option).paintFlatButton();
        QTextLayout text;
        layOut(text, width());
        painter.setPen(palette().color(QPalette::Active, QPalette::Text));
        text.draw(&painter, QPoint(isRightToLeft() ? sideMargin() : indent(), verticalMargin()));
    }

private:
    int sideMargin() const { return Grid(this).lines(4.0 / 9); }
    int verticalMargin() const { return Grid(this).lines(1.0 / 4); }
    int indent() const { return m_icon->sizeHint().width() + 2 * sideMargin(); }

    /// Wraps the title for a line of `width` pixels, and returns the height of the text.
    int layOut(QTextLayout &text, int width) const
    {
        const QString title = withBidiIsolates(m_row.title);
        text.setText(m_row.actions.isEmpty() ? title : title + kLinkSuffix);
        text.setFont(font());
        QTextOption option(QStyle::visualAlignment(layoutDirection(), Qt::AlignLeft));
        option.setTextDirection(layoutDirection());
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        text.setTextOption(option);
        QTextLayout::FormatRange suffix{int(title.size()), int(kLinkSuffix.size()), {}};
        suffix.format.setForeground(accentColour(palette()));
        text.setFormats({suffix});
        qreal height = 0;
        text.beginLayout();
        for (QTextLine line = text.createLine(); line.isValid(); line = text.createLine()) {
            line.setLineWidth(std::max(width - indent() - sideMargin(), indent()));
            line.setPosition({0, height});
            height += line.height();
        }
        text.endLayout();
        return qCeil(height);
    }

    CheckRow m_row;
    StateIcon *m_icon = new StateIcon({}, this);
};

CauseList::CauseList()
{
    auto *column = newLayout<QVBoxLayout>(this, 0);
    // The lines are created once, so that they keep the focus and their place in the tab order.
    for (int i = 0; i < kMaxCauseLines; ++i)
        column->addWidget(m_lines.emplaceBack(new Line));
    setRows({});
}

void CauseList::setRows(QList<CheckRow> rows)
{
    if (rows.size() > kMaxCauseLines) {
        const int hiddenCount = int(rows.size()) - kMaxCauseLines + 1;
        rows.resize(kMaxCauseLines - 1);
        rows.append({u"more"_s, State::Hint,
                     ReadinessPanel::tr("%n more rows follow when those above are resolved",
                                        nullptr, hiddenCount)});
    }
    for (int i = 0; i < kMaxCauseLines; ++i) {
        m_lines[i]->display(rows.value(i));
        m_lines[i]->setVisible(i < rows.size());
    }
    setVisible(!rows.isEmpty());
}

} // namespace das
