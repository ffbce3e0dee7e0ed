#include "frame/widgets/inputbar.h"

#include "frame/look/colours.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/plansession.h"
#include "frame/session/rememberedpasswords.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/stateicon.h"

#include <QHBoxLayout>
#include <QHideEvent>
#include <QPainter>
#include <QPushButton>

namespace das {

TakenInput takenFromUrl(QStringList parts, const UrlWithCredentials &url,
                        const QString &passwordName)
{
    if (!url.user.isEmpty())
        parts.append(InputBar::tr("user"));
    if (!url.password.isEmpty())
        parts.append(InputBar::tr("password"));
    TakenInput taken{.summary = InputBar::tr("Taken from the URL: %1").arg(parts.join(u", "_s)),
                     .isWarning = !url.otherSecretNames.isEmpty(),
                     .passwordName = passwordName,
                     .password = url.password};
    if (url.password.isEmpty())
        taken.notes.append(
            InputBar::tr("The URL has no password, so check the user and the password."));
    if (taken.isWarning)
        taken.notes.append(InputBar::tr("Not taken, because a plan contains no secrets: %1.")
                               .arg(url.otherSecretNames.join(u", "_s)));
    return taken;
}

InputBar::InputBar(PlanSession &session)
    : m_session(session),
      m_icon(new StateIcon),
      m_titleLabel(newHeading({})),
      m_detailLabel(new SecondaryLabel),
      m_chooseButton(newLinkButton(tr("Choose..."), u"chooseInputButton"_s)),
      m_undoButton(newLinkButton(tr("Undo"), u"undoInputButton"_s))
{
    setObjectName(u"inputBar"_s);
    m_titleLabel->setObjectName(u"inputTitle"_s);
    m_detailLabel->setObjectName(u"inputDetail"_s);
    auto *texts = newLayout<QVBoxLayout>(nullptr, 1.0 / 8);
    for (QLabel *label : {m_titleLabel, m_detailLabel}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        texts->addWidget(label);
    }
    const Grid grid(this);
    auto *layout = newLayout<QHBoxLayout>(this);
    layout->setContentsMargins(grid.lines(2.0 / 3), grid.lines(0.4), grid.lines(1.0 / 3),
                               grid.lines(0.4));
    m_icon->setIconSize(grid.lines(1));
    layout->addWidget(m_icon, 0, Qt::AlignVCenter);
    layout->addLayout(texts, 1);
    layout->addWidget(m_chooseButton);
    layout->addWidget(m_undoButton);
    connect(m_chooseButton, &QPushButton::clicked, this, &InputBar::chooseRequested);
    connect(m_undoButton, &QPushButton::clicked, &session.undoStack(), &QUndoStack::undo);
    connect(&session.undoStack(), &QUndoStack::indexChanged, this, &InputBar::followUndoStack);
    connect(&session, &PlanSession::planReplaced, this, &InputBar::clearResult);
    hide();
}

void InputBar::setInvitation(const QString &title, const QString &detail)
{
    m_invitation = {.iconName = u"file"_s, .title = title, .detail = detail};
    refresh();
}

void InputBar::take(const SentInput &input, const std::function<TakenInput()> &apply)
{
    m_undoIndex = 0;
    if (input.isTyped)
        m_session.undoTyping();
    m_session.finishTypingInCell(true);
    QUndoStack &undoStack = m_session.undoStack();
    undoStack.beginMacro(tr("pasted values"));
    const TakenInput taken = apply();
    undoStack.endMacro();
    m_undoIndex = undoStack.index();
    m_passwordName = taken.password.isEmpty() ? QString() : taken.passwordName;
    m_replacedPassword = m_session.passwords().all().value(m_passwordName);
    enterPassword(taken.password);
    m_isResultUndoable = true;
    showResult(taken.isWarning ? u"warning"_s : u"ok"_s, taken.summary, taken.notes.join(u' '));
}

void InputBar::showFailure(const Error &error)
{
    m_isResultUndoable = false;
    Error shortError = error;
    shortError.file = error.file.section(u'/', -1);
    showResult(u"error"_s, tr("Nothing was taken"), withFullStop(shortError.text()));
}

void InputBar::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const bool isDropArea = !m_invitation.title.isEmpty();
    painter.setPen(isDropArea ? QPen(outlineColour(palette()), 1, Qt::DashLine) : QPen(Qt::NoPen));
    painter.setBrush(panelColour(palette()));
    const qreal radius = Grid(this).boxRadius();
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
}

void InputBar::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous() && m_result)
        QMetaObject::invokeMethod(this, &InputBar::clearResult, Qt::QueuedConnection);
}

void InputBar::showResult(const QString &iconName, const QString &title, const QString &detail)
{
    m_result = {.iconName = iconName, .title = title, .detail = detail};
    refresh();
    announce(*this, withFullStop(title) + u' ' + detail);
}

void InputBar::clearResult()
{
    m_result.reset();
    refresh();
}

/// Restores the previous password together with the previous server, however the step is undone.
void InputBar::followUndoStack()
{
    const QUndoStack &undoStack = m_session.undoStack();
    if (undoStack.index() >= m_undoIndex)
        return refresh();
    m_undoIndex = 0;
    if (undoStack.count() > 0) // Otherwise, the session is about to open another plan.
        enterPassword(m_replacedPassword);
    m_replacedPassword.clear();
    clearResult();
}

void InputBar::enterPassword(const QString &password)
{
    if (m_passwordName.isEmpty())
        return;
    m_session.generatedPasswords().enter(m_passwordName, password);
    m_session.rememberedPasswords().updateKeyringAfterEdit(m_passwordName);
    m_session.passwords().finishEntry(m_passwordName);
}

void InputBar::refresh()
{
    const Texts texts = m_result.value_or(m_invitation);
    const bool canUndo =
        m_result && m_isResultUndoable && m_session.undoStack().index() == m_undoIndex;
    m_icon->setIcon(texts.iconName);
    m_titleLabel->setText(texts.title);
    m_detailLabel->setText(texts.detail);
    m_detailLabel->setVisible(!texts.detail.isEmpty());
    m_undoButton->setVisible(canUndo);
    m_chooseButton->setVisible(!canUndo && !m_invitation.title.isEmpty());
    m_chooseButton->setAccessibleDescription(m_invitation.detail);
    setVisible(!texts.title.isEmpty());
}

} // namespace das
