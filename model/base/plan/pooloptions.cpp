#include "base/plan/pooloptions.h"

#include "base/support/text.h"

#include <QRegularExpression>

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

QString findPoolOptionProblem(const QString &name, const QVariant &value)
{
    // The server would replace ${name} with a system property (facts: files, values).
    static const QRegularExpression invalidText(uR"(\A\s*\z|\p{C}|\$\{)"_s);
    if (name == "maxActive"_L1 && value.toInt() < 1)
        return Text::tr("is out of range");
    return value.toString().contains(invalidText) ? Text::tr("must be one line of text without ${")
                                                  : QString();
}

Result<QVariantMap> poolOptionsFromText(const QString &text)
{
    static const QRegularExpression commaBeforeName(uR"(,(?=\s*\w+\s*=|\s*\z))"_s);
    QVariantMap options;
    for (const QString &assignment : text.trimmed().split(commaBeforeName, Qt::SkipEmptyParts)) {
        const QString name = assignment.section(u'=', 0, 0).trimmed();
        const QString valueText = assignment.section(u'=', 1).trimmed();
        if (!poolOptionPrototypes().contains(name))
            return fail(Text::tr("\"%1\" is not a pool setting.").arg(name));
        QVariant value = valueText;
        if (!value.convert(poolOptionPrototypes()[name].metaType()) ||
            value.toString() != valueText || !findPoolOptionProblem(name, value).isEmpty())
            return fail(Text::tr("The value \"%1\" of %2 is not valid.").arg(valueText, name));
        options.insert(name, value);
    }
    return options;
}

int connectionsPerPool(const DatabaseConnection &connection)
{
    // The datasources of the product packs have this size, and so do those that DAS Setup adds.
    constexpr int kDefaultPoolSize = 50;
    return connection.pool.value(u"maxActive"_s, kDefaultPoolSize).toInt();
}

} // namespace das
