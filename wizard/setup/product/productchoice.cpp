#include "setup/product/productchoice.h"

#include "base/plan/productfamily.h"
#include "base/profile/profilecatalog.h"
#include "frame/look/colours.h"
#include "frame/session/plansession.h"
#include "frame/session/startplan.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "setup/product/packinspection.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QStandardItemModel>
#include <QStyledItemDelegate>

#include <array>

namespace das {

namespace {

/// A product with all its versions, and the heading under which the combo box lists it.
struct ProductRow {
    ProductFamily family;
    const char *name;
    const char *heading;
};
constexpr std::array kProductRows{
    ProductRow{ProductFamily::Das, QT_TRANSLATE_NOOP("das::ProductChoice", "Data Analytics Server"),
               QT_TRANSLATE_NOOP("das::ProductChoice", "Standalone analytics")},
    ProductRow{ProductFamily::ApiManager,
               QT_TRANSLATE_NOOP("das::ProductChoice", "API Manager Analytics"),
               QT_TRANSLATE_NOOP("das::ProductChoice", "Analytics of another product")},
    ProductRow{ProductFamily::IdentityServer,
               QT_TRANSLATE_NOOP("das::ProductChoice", "Identity Server Analytics"),
               QT_TRANSLATE_NOOP("das::ProductChoice", "Analytics of another product")},
    ProductRow{ProductFamily::Esb, QT_TRANSLATE_NOOP("das::ProductChoice", "ESB Analytics"),
               QT_TRANSLATE_NOOP("das::ProductChoice", "Analytics of another product")},
    ProductRow{ProductFamily::Integrator,
               QT_TRANSLATE_NOOP("das::ProductChoice", "Enterprise Integrator Analytics"),
               QT_TRANSLATE_NOOP("das::ProductChoice", "Part of Enterprise Integrator")}};

/// Returns the profile IDs of `family`, newest version first.
QStringList profileIdsOf(ProductFamily family)
{
    QStringList ids;
    for (const ProductProfile &profile : builtInProfiles()) {
        if (productFamily(profile.id) == family)
            ids.prepend(profile.id);
    }
    return ids;
}

/// An item delegate that indents the product names in the combo box, so that they stand out from
/// the group headings.
class IndentedProductDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        if (index.flags() & Qt::ItemIsSelectable)
            option->text.prepend(u"   "_s);
        else
            option->palette.setColor(QPalette::Disabled, QPalette::Text,
                                     secondaryTextColour(option->palette));
    }
};

QStandardItemModel *createProductListModel(QObject *parent)
{
    auto *model = new QStandardItemModel(parent);
    const char *heading = nullptr;
    for (const ProductRow &row : kProductRows) {
        const QString headingText = ProductChoice::tr(row.heading);
        if (heading == nullptr || ProductChoice::tr(heading) != headingText) {
            auto *item = new QStandardItem(headingText);
            item->setFlags(Qt::NoItemFlags);
            model->appendRow(item);
        }
        heading = row.heading;
        const QString name = ProductChoice::tr(row.name);
        auto *item = new QStandardItem(name);
        item->setData(int(row.family), Qt::UserRole);
        item->setData(u"%1, %2"_s.arg(name, headingText), Qt::AccessibleTextRole);
        model->appendRow(item);
    }
    return model;
}

} // namespace

ProductChoice::ProductChoice(PlanSession &session)
    : m_session(session),
      m_productCombo(new QComboBox),
      m_versionCombo(new QComboBox)
{
    const Grid grid(this);
    auto *row = newLayout<QHBoxLayout>(this, 2.0 / 3);
    const auto addComboBox = [&](const QString &text, QComboBox *combo, const QString &name,
                                 int width) {
        combo->setObjectName(name);
        combo->setFixedWidth(grid.chars(width));
        row->addWidget(withLabelAbove(text, combo));
    };
    addComboBox(tr("Pro&duct"), m_productCombo, u"productCombo"_s, 40);
    addComboBox(tr("&Version"), m_versionCombo, u"versionCombo"_s, 16);
    m_productCombo->setModel(createProductListModel(m_productCombo));
    m_productCombo->setItemDelegate(new IndentedProductDelegate(m_productCombo));
    m_productCombo->setMaxVisibleItems(m_productCombo->count());
    setHelp(*m_productCombo,
            tr("The product on the nodes. It determines which files change and which "
               "deployment patterns are available."));
    setHelp(*m_versionCombo, tr("The version that is installed on the nodes."));
    row->addStretch();
    connect(m_productCombo, &QComboBox::activated, this, &ProductChoice::onProductSelected);
    connect(m_versionCombo, &QComboBox::activated, this,
            [this](int index) { choose(m_versionCombo->itemData(index).toString()); });
}

void ProductChoice::load(const ClusterPlan &plan)
{
    const ProductFamily family = productFamily(plan.product);
    m_productCombo->setCurrentIndex(m_productCombo->findData(int(family)));
    m_versionCombo->clear();
    for (const QString &id : profileIdsOf(family))
        m_versionCombo->addItem(productVersion(*profileById(id)), id);
    m_versionCombo->setCurrentIndex(m_versionCombo->findData(plan.product));
}

void ProductChoice::onProductSelected(int index)
{
    const auto family = ProductFamily(m_productCombo->itemData(index).toInt());
    if (productFamily(m_session.plan().product) != family)
        choose(profileIdsOf(family).first());
}

void ProductChoice::choose(const QString &productId)
{
    m_session.update(tr("choice of the product"),
                     [&productId](ClusterPlan &plan) { changeProduct(plan, productId); });
}

} // namespace das
