#include "base/plan/productfamily.h"

#include "base/support/literals.h"

#include <QHash>

namespace das {

ProductFamily productFamily(const QString &productId)
{
    static const QHash<QString, ProductFamily> familyByName{
        {u"wso2das"_s, ProductFamily::Das},
        {u"wso2am-analytics"_s, ProductFamily::ApiManager},
        {u"wso2is-analytics"_s, ProductFamily::IdentityServer},
        {u"wso2esb-analytics"_s, ProductFamily::Esb},
        {u"wso2ei"_s, ProductFamily::Integrator}};
    return familyByName.value(productId.left(productId.lastIndexOf(u'-')));
}

} // namespace das
