#include "runbook/steprow.h"

#include "look/colours.h"
#include "look/icons.h"
#include "runbook/commandblock.h"
#include "widgets/contentarea.h"
#include "widgets/controls.h"
#include "widgets/elidedlabel.h"
#include "widgets/secondarylabel.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QTextBoundaryFinder>

namespace das {

namespace {

constexpr int kMaxCommandRows = 16; ///< the commands of more nodes are one text that scrolls
constexpr int kStepChevron = 16;

QString textOf(const QList<NodeCommand> &commands)
{
    QString text;
    for (const NodeCommand &command : commands)
        text += u"# %1\n%2\n"_s.arg(command.node, command.command);
    return text;
}

QString firstSentence(const QString &text)
{
    QTextBoundaryFinder sentences(QTextBoundaryFinder::Sentence, text);
    return text.left(sentences.toNextBoundary()).trimmed();
}

} // namespace

StepRow::StepRow(const RunbookStep &step, int number, QWidget *parent)
    : QWidget(parent),
      m_step(step),
      m_head(makeHead(step, number))
{
    newLayout<QVBoxLayout>(this, 0)->addWidget(m_head);
    setOpen(false);
}

bool StepRow::isOpen() const
{
    return m_body != nullptr && !m_body->isHidden();
}

void StepRow::setOpen(bool open)
{
    if (open || isOpen())
        body().setVisible(open);
    m_note->setVisible(!open); // which stands in the body then
    m_chevron->setPixmap(icon(open ? u"chevrondown"_s : u"chevronright"_s).pixmap(kStepChevron));
    update();
}

bool StepRow::isDone() const
{
    return m_box->isChecked();
}

void StepRow::setDone(bool done)
{
    m_box->setChecked(done);
}

void StepRow::focusHead()
{
    m_box->setFocus(Qt::OtherFocusReason);
}

void StepRow::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    if (isOpen())
        painter.fillRect(m_head->geometry().adjusted(1, 0, -1, 0), selectionTint(palette()));
    painter.setPen(hairlineColour(palette()));
    if (y() > 0)
        painter.drawLine(0, 0, width(), 0);
}

void StepRow::mousePressEvent(QMouseEvent *event)
{
    if (m_head->geometry().contains(event->position().toPoint()))
        emit openRequested();
}

bool StepRow::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::KeyPress)
        return QWidget::eventFilter(watched, event);
    const auto *key = static_cast<QKeyEvent *>(event);
    if (key->matches(QKeySequence::Copy)) {
        body().findChild<QAbstractButton *>()->click(); // the first one copies all
        return true;
    }
    switch (key->key()) {
    case Qt::Key_Up:
        emit moveRequested(-1);
        return true;
    case Qt::Key_Down:
        emit moveRequested(1);
        return true;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        emit openRequested();
        return true;
    default:
        return QWidget::eventFilter(watched, event);
    }
}

QWidget *StepRow::makeHead(const RunbookStep &step, int number)
{
    const Grid grid(this);
    auto *head = new QWidget;
    head->setFixedHeight(grid.lines(2.1));
    auto *row = newLayout<QHBoxLayout>(head);
    row->setContentsMargins(grid.lines(2.0 / 3), 0, grid.lines(2.0 / 3), 0);
    m_box = new QCheckBox;
    m_box->setObjectName(u"stepCheck%1"_s.arg(number));
    m_box->setAccessibleName(tr("%1. %2").arg(number).arg(step.title));
    m_box->setAccessibleDescription(step.note);
    m_box->installEventFilter(this);
    connect(m_box, &QCheckBox::clicked, this, &StepRow::ticked);
    QLabel *count = newHeading(QString::number(number));
    count->setMinimumWidth(QFontMetrics(count->font()).horizontalAdvance(u"00"_s));
    m_note = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    m_note->setText(firstSentence(step.note), step.note);
    m_note->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // what the title leaves
    auto *title = new ElidedLabel(1, ElidedLabel::TextColour::Text, QFont::DemiBold);
    title->setText(step.title);
    m_chevron = new QLabel;
    row->addWidget(m_box);
    row->addWidget(count);
    row->addWidget(title);
    row->addWidget(m_note, 1);
    row->addStretch();
    row->addWidget(m_chevron);
    return head;
}

QWidget *StepRow::makeContent()
{
    const Grid grid(this);
    auto *content = new QWidget;
    auto *layout = newLayout<QVBoxLayout>(content, 1.0 / 3);
    const QLayout *head = m_head->layout();
    int indent = grid.lines(2.0 / 3);
    for (const int part : {0, 1}) // below the title
        indent += head->itemAt(part)->sizeHint().width() + head->spacing();
    layout->setContentsMargins(marginsMirroredForRtl(indent, grid.lines(1.0 / 3),
                                                     grid.lines(2.0 / 3), grid.lines(1.0 / 2)));
    auto *top = newLayout<QHBoxLayout>();
    top->addWidget(new SecondaryLabel(m_step.note), 1);
    if (const qsizetype count = m_step.commands.size(); count > 1) {
        QPushButton *copy =
            newButton(tr("&Copy all %1").arg(count), u"copyStepButton"_s, u"copy"_s);
        connect(copy, &QPushButton::clicked, this,
                [copy, text = textOf(m_step.commands)] { copyAndSay(text, copy); });
        top->addWidget(copy, 0, Qt::AlignTop);
    }
    layout->addLayout(top);
    const bool isLong = m_step.commands.size() > kMaxCommandRows;
    if (!m_step.commands.isEmpty() && !isLong)
        layout->addWidget(new CommandBlock(m_step.commands));
    if (const QString text = isLong ? textOf(m_step.commands) : m_step.text; !text.isEmpty())
        layout->addWidget(new CommandBlock(text, m_step.title));
    return content;
}

ContentArea &StepRow::body()
{
    if (m_body == nullptr) {
        m_body = new ContentArea(makeContent());
        m_body->setAccessibleName(m_step.title);
        m_body->hide();
        layout()->addWidget(m_body);
    }
    return *m_body;
}

} // namespace das
