/// \file
/// Helpers for tests that write errors into a small log and read it back.
#pragma once

#include "operate/logs/logfacts.h"
#include "operate/logs/nodelog.h"
#include "support/logcluster.h"

namespace das::test {

inline constexpr const char *kDataServiceLogger =
    "org.wso2.carbon.analytics.dataservice.core.AnalyticsDataServiceComponent";
inline constexpr const char *kSparkExecutorLogger =
    "org.wso2.carbon.analytics.spark.core.internal.SparkAnalyticsExecutor";
inline constexpr const char *kPlanLogger =
    "org.wso2.carbon.event.processor.core.EventProcessorDeployer";

inline LogFacts parseLogFacts(const QByteArray &log)
{
    NodeLog node;
    node.beginFile(u"a.log"_s);
    node.feed(log);
    return node.facts();
}

inline QByteArray makeLogLine(const char *level, const char *logger, const QString &message)
{
    return logLine(u"2016-09-21 11:15:25,984"_s, QString::fromLatin1(level),
                   QString::fromLatin1(logger), message);
}

} // namespace das::test
