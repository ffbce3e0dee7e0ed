#pragma once

#include <QString>

namespace das {

/// A product of WSO2 with all its versions.
enum class ProductFamily : quint8 { Unknown, Das, ApiManager, IdentityServer, Esb, Integrator };

/// Returns the family of a product, whose ID is the name of its pack, such as "wso2das-3.1.0". This
/// works without loading a profile, and also for a version that has none.
ProductFamily productFamily(const QString &productId);

} // namespace das
