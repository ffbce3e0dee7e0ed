#include "setup/product/productpage.h"

#include "base/plan/planvalues.h"
#include "base/plan/productfamily.h"
#include "base/profile/productprofile.h"
#include "base/support/text.h"
#include "frame/session/startplan.h"
#include "frame/widgets/choicecard.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/secondarylabel.h"
#include "setup/product/packchoice.h"
#include "setup/product/patternpicture.h"
#include "setup/product/productchoice.h"
#include "setup/rules/plancopy.h"

#include <QDragEnterEvent>
#include <QFileInfo>
#include <QLineEdit>
#include <QMimeData>
#include <QUrl>
#include <QVBoxLayout>

namespace das {

namespace {

/// The length of the cluster name is limited, because the name is also used as a file name, which
/// can have at most 255 bytes.
constexpr int kMaxClusterNameLength = 60;
constexpr qreal kClusterNameWidthChars = 36;

/// Returns the file or folder that the user drags onto the page, if there is exactly one. Returns
/// an empty string for a plan file, because the main window handles dropped plan files.
QString draggedProductPackPath(const QMimeData &data)
{
    const QString path =
        data.urls().size() == 1 ? data.urls().constFirst().toLocalFile() : QString();
    return QFileInfo::exists(path) && !path.endsWith(".dasplan"_L1) ? path : QString();
}

QString productPageSubtitle(const PlanSession &session)
{
    const ClusterPlan *original = session.original();
    if (original == nullptr)
        return ProductPage::tr(
            "Name the cluster, and choose its product and its deployment pattern.");
    return (ProductPage::tr(
                "Name the new cluster, and then enter the addresses of its nodes. It has "
                "the roles, services and tuning of %1, and its own databases and secrets.")
                .arg(original->name) +
            u' ' + describeSharedEventStore(session.plan(), *original))
        .trimmed();
}

} // namespace

ProductPage::ProductPage(PlanSession &session)
    : PlanPage(session, u"product"_s, productPageSubtitle(session))
{
    const Grid grid(this);
    // Reserve space for the name and product fields, which addDeferredWidgets() creates later.
    body()->addSpacing(grid.lines(6.4));
    body()->addSpacing(grid.lines(1.0 / 2));
    addDeploymentPatternCards();
    body()->addStretch(1);
    connect(&session.issues(), &PlanIssues::changed, this, &ProductPage::addDeferredWidgets);
    connect(this, &PlanPage::statusChanged, this, &ProductPage::continueIfPackIsRead);
    addDeferredWidgets();
}

StepStatus ProductPage::status() const
{
    return m_pack == nullptr ? StepStatus{.state = State::NotChecked} : m_pack->status();
}

QString ProductPage::reasonNotReady() const
{
    if (m_pack != nullptr && !m_pack->reasonNotReady().isEmpty())
        return m_pack->reasonNotReady();
    const bool isBlankPlan = session().isNew() && session().filePath().isEmpty() &&
                             std::ranges::all_of(plan().nodes, &QString::isEmpty, &NodePlan::ip);
    if (isBlankPlan && plan().name.isEmpty())
        return tr("Enter a name for the cluster");
    return awaitsPatternChoice() ? tr("Choose a deployment pattern") : QString();
}

/// Returns true if no pattern suits the product as a default, and the user has chosen none yet.
/// Both choices have a price with Identity Server Analytics (facts: event processing, shared
/// tables).
bool ProductPage::awaitsPatternChoice() const
{
    return productFamily(plan().product) == ProductFamily::IdentityServer && session().isNew() &&
           m_planIdWithChosenPattern != session().currentPlanId() && isUneditedInitialPlan(plan());
}

bool ProductPage::validatePage()
{
    m_awaitedPack = m_pack != nullptr && m_pack->isReading() ? plan().source : QString();
    return m_awaitedPack.isEmpty();
}

void ProductPage::continueIfPackIsRead()
{
    if (m_awaitedPack.isEmpty() || m_pack->isReading())
        return;
    if (std::exchange(m_awaitedPack, {}) == plan().source && isVisible() && isComplete())
        emit stepRequested(u"nodes"_s);
}

bool ProductPage::focusField(const QString &settingPath)
{
    if (m_pack == nullptr || settingPath != "source"_L1)
        return false;
    m_pack->findChild<QLineEdit *>()->setFocus(Qt::OtherFocusReason);
    return true;
}

void ProductPage::focusInitialField()
{
    // No rule reports these values, because a plan is valid without them.
    if (m_pack != nullptr && plan().name.isEmpty() && session().isNew())
        m_clusterNameEdit->setFocus(Qt::OtherFocusReason);
    else if (!plan().source.isEmpty() || !needsProductPack(plan()) || !focusField(u"source"_s))
        PlanPage::focusInitialField();
}

QString ProductPage::helpText() const
{
    return tr("Enter a name for the cluster. The plan then saves itself in the folder "
              "~/das-setup.") +
           u"\n\n"_s +
           tr("Choose the product pack: the zip that you downloaded from WSO2, or the folder it "
              "was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines "
              "which files change.") +
           u"\n\n"_s +
           tr("Do not use a pack that has been started: all nodes would share "
              "its node ID. You can plan without a pack, but not create bundles.") +
           u"\n\n"_s +
           tr("Choose the product on the nodes and how the roles are spread over them. You can "
              "change everything later. A plan is one file without passwords. Another pattern does "
              "not "
              "overwrite the values that you have entered.");
}

void ProductPage::load(const ClusterPlan &plan)
{
    setHeader(heading(), productPageSubtitle(session()));
    if (m_pack != nullptr) {
        if (m_clusterNameEdit->text().trimmed() != plan.name)
            m_clusterNameEdit->setText(plan.name);
        m_pack->load(plan);
        m_productChoice->load(plan);
        const std::optional<PackInspectionResult> &pack = session().packs().source;
        m_productChoice->setVisible(!pack || pack->productId != plan.product);
    }
    const ProductProfile *profile =
        session().isValidationDeferred() ? nullptr : session().profile();
    const bool awaitsChoice = awaitsPatternChoice();
    m_pricesLabel->setVisible(productFamily(plan.product) == ProductFamily::IdentityServer);
    for (const auto &[pattern, card] : m_cards.asKeyValueRange()) {
        card->setChosen(pattern == plan.pattern && !awaitsChoice);
        const bool isSupported = profile == nullptr || profile->patterns.contains(pattern);
        card->setEnabled(pattern == plan.pattern || isSupported);
        card->setReasonUnavailable(
            isSupported ? QString()
                        : tr("%1 does not support this deployment pattern.").arg(profile->title));
    }
}

void ProductPage::dragEnterEvent(QDragEnterEvent *event)
{
    if (!draggedProductPackPath(*event->mimeData()).isEmpty())
        event->acceptProposedAction();
    else
        event->ignore(); // The main window handles dropped plan files.
}

void ProductPage::dropEvent(QDropEvent *event)
{
    const QString pack = draggedProductPackPath(*event->mimeData());
    if (pack.isEmpty())
        return event->ignore();
    event->acceptProposedAction();
    m_pack->choosePack(pack);
}

/// Adds the Product page's widgets that need the product profiles, such as the product selector.
/// The profiles are slow to load, so these widgets are not created until the window is visible.
void ProductPage::addDeferredWidgets()
{
    if (m_productChoice != nullptr || session().isValidationDeferred())
        return;
    delete body()->takeAt(body()->count() - 1);
    addIssueList({u"product"_s, u"pattern"_s}, u"startFindings"_s);
    body()->addSpacing(Grid(this).lines(1.0 / 2));
    body()->addStretch(1);
    setAcceptDrops(true);
    const QList<QWidget *> existingTabStops = tabStops();
    QWidget *nameRow = createClusterNameRow();
    m_productChoice = new ProductChoice(session());
    m_pack = new PackChoice(*this, session());
    delete body()->takeAt(0);
    const QList<QWidget *> rows{nameRow, m_pack, m_productChoice};
    for (QWidget *row : rows)
        body()->insertWidget(int(rows.indexOf(row)), row);

    QList<QWidget *> tabOrder = tabStops();
    tabOrder.removeIf(
        [&existingTabStops](const QWidget *stop) { return existingTabStops.contains(stop); });
    tabOrder += existingTabStops;
    for (qsizetype i = 1; i < tabOrder.size(); ++i)
        setTabOrder(tabOrder[i - 1], tabOrder[i]);
    if (!isVisible())
        return;
    reload();
    nameRow->show();
    m_pack->show();
    focusInitialField();
}

QWidget *ProductPage::createClusterNameRow()
{
    const Setting &setting = *settingForPlanKey(u"name"_s);
    m_clusterNameEdit = new QLineEdit(plan().name);
    m_clusterNameEdit->setObjectName(u"clusterNameEdit"_s);
    m_clusterNameEdit->setPlaceholderText(tr("such as Orders"));
    m_clusterNameEdit->setMaxLength(kMaxClusterNameLength);
    m_clusterNameEdit->setMaximumWidth(Grid(this).chars(kClusterNameWidthChars));
    setHelp(*m_clusterNameEdit, Text::tr(setting.help));
    connect(m_clusterNameEdit, &QLineEdit::textEdited, this,
            [this](const QString &text) { session().rename(text.trimmed()); });
    return withLabelAbove(Text::tr(setting.label), m_clusterNameEdit);
}

void ProductPage::addDeploymentPatternCards()
{
    const auto addCard = [this](Pattern pattern, const QString &title, const QString &explanation) {
        auto *card = new ChoiceCard(title, explanation, patternName(pattern) + u"Radio"_s,
                                    new PatternPicture(pattern));
        card->setMinimumHeight(Grid(this).lines(12.65));
        connect(card, &ChoiceCard::chosen, this, [this, pattern] { choosePattern(pattern); });
        m_cards.insert(pattern, card);
    };
    addCard(Pattern::FullyDistributed, tr("&Fully distributed"),
            tr("Separate nodes for receiving, analysis, indexing and dashboards."));
    addCard(Pattern::MinimumHa, tr("&Minimum high availability"),
            tr("Two identical nodes. If one fails, the other takes over.") + u' ' +
                tr("If the network between them fails, both become active."));
    addCard(Pattern::Custom, tr("&Custom"), tr("Any number of nodes with any mix of roles."));
    body()->addLayout(ChoiceCard::createRow(m_cards.values()));
    m_pricesLabel = new SecondaryLabel;
    m_pricesLabel->setObjectName(u"patternPrices"_s);
    m_pricesLabel->setText(
        tr("With this product, a pair counts active sessions twice in their chart. One receiver "
           "counts right, but has no failover; for that, choose Custom."));
    m_pricesLabel->hide();
    body()->addWidget(m_pricesLabel);
}

void ProductPage::choosePattern(Pattern pattern)
{
    const bool isUnedited = isUneditedInitialPlan(plan());
    session().update(tr("choice of the pattern"), [&](ClusterPlan &changed) {
        if (isUnedited)
            changed = recreatePlanForPattern(changed, pattern);
        else
            changed.pattern = pattern;
    });
    if (productFamily(plan().product) == ProductFamily::IdentityServer) {
        m_planIdWithChosenPattern = session().currentPlanId();
        reload();
        emit statusChanged();
    }
}

void ProductPage::addPanel(QWidget *panel)
{
    body()->insertWidget(body()->count() - 1, panel);
}

} // namespace das
