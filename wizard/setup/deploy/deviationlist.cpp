#include "setup/deploy/deviationlist.h"

#include "base/support/literals.h"
#include "frame/look/controlpainter.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/stateicon.h"
#include "setup/drawing/deviations.h"

#include <QAbstractButton>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QPainter>

namespace das {

namespace {

constexpr int kMaxDeviationRows = 12;
/// A longer list shows its explanations only as tool tips, so that it needs no scroll bar.
constexpr int kMaxExplainedRows = 3;

} // namespace

class DeviationList::Row : public QAbstractButton {
public:
    Row()
    {
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
        setAttribute(Qt::WA_Hover);
        setCursor(Qt::PointingHandCursor);
        const Grid grid(this);
        auto *layout = newLayout<QHBoxLayout>(this, 4.0 / 9);
        layout->setContentsMargins(grid.lines(4.0 / 9), grid.lines(1.0 / 4), 0,
                                   grid.lines(1.0 / 4));
        layout->addWidget(new StateIcon(u"differs"_s), 0, Qt::AlignTop);
        auto *column = newLayout<QVBoxLayout>(nullptr, 1.0 / 12);
        layout->addLayout(column, 1);
        m_summary->setUsesSecondaryColour(false);
        m_explanation->setFontScale(0.92);
        for (SecondaryLabel *label : {m_summary, m_explanation}) {
            // A long path must not widen the list.
            QSizePolicy policy = label->sizePolicy();
            policy.setHorizontalPolicy(QSizePolicy::Ignored);
            label->setSizePolicy(policy);
            // A label would otherwise follow the direction of its own text, such as a node's name.
            label->setAlignment(QStyle::visualAlignment(layoutDirection(), Qt::AlignLeft));
            label->setForegroundRole(
                QPalette::WindowText); // Do not inherit the colour of a button.
            column->addWidget(label);
        }
    }

    void display(const Deviation &deviation, bool showsExplanation)
    {
        m_planKey = deviation.where;
        m_summary->setText(deviation.summary);
        m_explanation->setText(deviation.explanation);
        m_explanation->setVisible(showsExplanation && !deviation.explanation.isEmpty());
        setAccessibleName(deviation.summary);
        setAccessibleDescription(deviation.explanation);
        setToolTip(deviation.explanation);
    }

    const QString &planKey() const { return m_planKey; }

protected:
    void keyPressEvent(QKeyEvent *event) override
    {
        // Enter would otherwise reach the window's main button, and deploy.
        if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
            return click();
        QAbstractButton::keyPressEvent(event);
    }

    void paintEvent(QPaintEvent * /*event*/) override
    {
        QStyleOption option;
        option.initFrom(this);
        option.state.setFlag(QStyle::State_Sunken, isDown());
        QPainter painter(this);
        ControlPainter(painter, option).paintFlatButton();
    }

private:
    QString m_planKey;
    SecondaryLabel *m_summary = new SecondaryLabel;
    SecondaryLabel *m_explanation = new SecondaryLabel;
};

DeviationList::DeviationList() : m_overflowLabel(new SecondaryLabel)
{
    setObjectName(u"deviationList"_s);
    setAccessibleName(tr("Is this intended?"));
    const Grid grid(this);
    const int inset = grid.lines(4.0 / 9);
    auto *layout = newLayout<QVBoxLayout>(this, 0);
    layout->setContentsMargins(2, 0, 2, 0); // The icons are in line with those of a CheckList.
    QLabel *heading = newHeading(accessibleName(), 1.08);
    heading->setWordWrap(true);
    heading->setContentsMargins(inset - 2, inset, inset - 2, grid.lines(1.0 / 3));
    layout->addWidget(heading);
    // The rows are created once, so that they keep the focus and their place in the tab order.
    for (int i = 0; i < kMaxDeviationRows; ++i) {
        Row *row = m_rows.emplaceBack(new Row);
        row->setObjectName(u"deviationButton%1"_s.arg(i));
        connect(row, &Row::clicked, this, [this, row] { emit fieldRequested(row->planKey()); });
        layout->addWidget(row);
    }
    m_overflowLabel->setContentsMargins(inset, 0, inset, 0);
    layout->addWidget(m_overflowLabel);
    hide();
}

void DeviationList::setDeviations(const QList<Deviation> &deviations)
{
    m_count = int(deviations.size());
    for (int i = 0; i < kMaxDeviationRows; ++i) {
        if (i < m_count)
            m_rows[i]->display(deviations[i], m_count <= kMaxExplainedRows);
        m_rows[i]->setVisible(i < m_count);
    }
    const int overflowCount = std::max(0, m_count - kMaxDeviationRows);
    m_overflowLabel->setText(tr("The drawing marks %n more values.", nullptr, overflowCount));
    m_overflowLabel->setVisible(overflowCount > 0);
    setVisible(m_count > 0);
}

} // namespace das
