#include "review/reviewdialog.h"

#include "deploy/review.h"
#include "look/appstyle.h"
#include "look/grid.h"
#include "review/changesview.h"
#include "review/changetexts.h"
#include "review/reviewdiffs.h"
#include "review/reviewsummaryview.h"
#include "support/text.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/secondarylabel.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QDialogButtonBox>
#include <QPushButton>
#include <QShortcut>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kReviewDialogWidthChars = 96;
constexpr int kSummaryLinesWithoutDiffs = 18;
constexpr int kSummaryLinesAboveDiffs = 4;

QString questionOfReview(const Review &review)
{
    if (!review.question().isEmpty())
        return review.question();
    return review.kind == DeploymentKind::Undo ? ReviewDialog::tr("Undo this deployment?")
                                               : ReviewDialog::tr("Deploy these changes?");
}

} // namespace

ReviewDialog::ReviewDialog(const Review &review, const ReviewDiffs &diffs, const QList<Risk> &risks,
                           QWidget *parent)
    : QDialog(parent),
      m_summary(new ReviewSummaryView(kSummaryLinesWithoutDiffs)),
      m_changesView(new ChangesView),
      m_changesButton(newButton(tr("&Show changes"), u"reviewChangesButton"_s)),
      m_acceptButton(
          newButton(review.kind == DeploymentKind::Undo ? tr("&Undo deployment") : tr("&Deploy"),
                    u"acceptReviewButton"_s))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(u"reviewDialog"_s);
    setWindowTitle(tr("Review"));
    setEmphasis(*m_acceptButton,
                review.stopsServers ? ButtonEmphasis::Destructive : ButtonEmphasis::Main);
    QLabel *question = newHeading(questionOfReview(review), 1.2);
    question->setObjectName(u"reviewQuestion"_s);
    question->setWordWrap(true);
    setAccessibleDescription(question->text());
    const Grid grid(this);
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(grid.lines(2.0 / 3));
    layout->addWidget(question);
    layout->addWidget(m_summary);
    layout->addWidget(m_changesView, 1);
    layout->addStretch();
    for (const Risk risk : risks)
        layout->addLayout(createRiskRow(risk));
    const bool hasDiffs = review.changedFileCount() > 0;
    layout->addLayout(createButtonRow(hasDiffs));
    QStringList lines = review.summary();
    if (!review.unmanagedServers.isEmpty())
        lines.prepend(
            tr("%1. Stop them first: a running server would use old and new values at once.")
                .arg(Text::tr("%1: %2").arg(
                    tr("%n servers are running", nullptr, int(review.unmanagedServers.size())),
                    review.unmanagedServers.join(u", "_s))));
    if (hasDiffs)
        lines.append(pendingChangesHeadline(review));
    m_summary->setLines(lines);
    m_changesView->setDiffs(diffs);
    m_changesView->hide();
    for (const bool isForward : {true, false})
        connect(new QShortcut(QKeySequence(isForward ? u"F8"_s : u"Shift+F8"_s), m_changesView),
                &QShortcut::activated, this,
                [this, isForward] { m_changesView->goToNextChange(isForward); });
    updateAcceptButton();
    // The height of the summary depends on its width, so it is laid out before the dialog is sized.
    const int width = grid.chars(kReviewDialogWidthChars);
    m_summary->document()->setTextWidth(width - grid.lines(2));
    resize(width, layout->totalHeightForWidth(width));
}

QLayout *ReviewDialog::createRiskRow(Risk risk)
{
    const RiskTexts texts = riskTexts(risk);
    auto *checkBox = new QCheckBox(texts.consent);
    checkBox->setObjectName(u"reviewRiskCheck-"_s + texts.name);
    setHelp(*checkBox, texts.explanation);
    connect(checkBox, &QCheckBox::toggled, this, &ReviewDialog::updateAcceptButton);
    m_riskCheckBoxes.append(checkBox);
    auto *row = newLayout<QVBoxLayout>(nullptr, 1.0 / 6);
    row->addWidget(checkBox);
    row->addWidget(new SecondaryLabel(texts.explanation));
    return row;
}

QLayout *ReviewDialog::createButtonRow(bool hasDiffs)
{
    auto *buttons = new QDialogButtonBox;
    // Cancel is the default button, so that Enter never starts the run.
    QPushButton *cancelButton = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    buttons->addButton(m_acceptButton, QDialogButtonBox::DestructiveRole);
    cancelButton->setDefault(true);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_acceptButton, &QPushButton::clicked, this, &QDialog::accept);
    connect(m_changesButton, &QPushButton::clicked, this, &ReviewDialog::toggleChanges);
    m_changesButton->setEnabled(hasDiffs);
    auto *row = newLayout<QHBoxLayout>();
    row->addWidget(m_changesButton);
    row->addWidget(buttons, 1);
    return row;
}

void ReviewDialog::updateAcceptButton()
{
    m_acceptButton->setEnabled(std::ranges::all_of(m_riskCheckBoxes, &QCheckBox::isChecked));
}

void ReviewDialog::toggleChanges()
{
    const bool showsChanges = m_changesView->isHidden();
    m_summary->setMaxVisibleLineCount(showsChanges ? kSummaryLinesAboveDiffs
                                                   : kSummaryLinesWithoutDiffs);
    m_changesView->setVisible(showsChanges);
    m_changesButton->setText(showsChanges ? tr("&Hide changes") : tr("&Show changes"));
    if (!showsChanges)
        return;
    const QPoint centre = geometry().center();
    QRect enlarged({}, size().expandedTo(parentWidget()->size() * 0.9));
    enlarged.moveCenter(centre);
    setGeometry(enlarged);
}

} // namespace das
