#include "base/plan/pooloptions.h"

namespace das {

const QVariantMap &poolOptionPrototypes()
{
    static const QVariantMap prototypes = [] {
        QVariantMap options;
        const auto add = [&options](const QString &names, const QVariant &prototype) {
            for (const QString &name : names.split(u' '))
                options.insert(name, prototype);
        };
        add(u"maxActive maxIdle minIdle initialSize maxWait maxAge validationInterval "
            "timeBetweenEvictionRunsMillis minEvictableIdleTimeMillis removeAbandonedTimeout "
            "abandonWhenPercentageFull suspectTimeout"_s,
            0);
        add(u"testOnBorrow testOnReturn testWhileIdle removeAbandoned logAbandoned fairQueue "
            "jmxEnabled"_s,
            false);
        add(u"validationQuery jdbcInterceptors"_s, QString());
        return options;
    }();
    return prototypes;
}

int connectionsPerPool(const DatabaseConnection &connection)
{
    // The datasources of the product packs have this size, and so do those that DAS Setup adds.
    constexpr int kDefaultPoolSize = 50;
    return connection.pool.value(u"maxActive"_s, kDefaultPoolSize).toInt();
}

} // namespace das
