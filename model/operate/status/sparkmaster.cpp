#include "operate/status/sparkmaster.h"

#include "base/network/http.h"
#include "operate/status/servicerequest.h"
#include "setup/services/probesocket.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>

#include <algorithm>

namespace das {

SparkMasterState parseSparkMasterPage(const QByteArray &httpResponse, const QString &url)
{
    using enum SparkMasterState;
    const QJsonDocument page =
        QJsonDocument::fromJson(parseHttpResponse(httpResponse).value_or(HttpResponse()).body);
    if (page["url"_L1] != url || !page["activeapps"_L1].isArray())
        return Unknown;
    if (page["status"_L1] == "STANDBY"_L1)
        return Standby;
    const QJsonArray applications = page["activeapps"_L1].toArray();
    if (std::any_of(applications.begin(), applications.end(), [](const QJsonValue &application) {
            return application["state"_L1] != "UNKNOWN"_L1;
        }))
        return WithApplication;
    return page["status"_L1] == "ALIVE"_L1 ? WithoutApplication : Recovering;
}

SparkMasterState askSparkMaster(const LogFacts &log, const QStringList &bashCommandLine,
                                const CancelCheck &isCancelled)
{
    constexpr qsizetype kMaxPageBytes = qsizetype(4) * 1024 * 1024;
    QByteArray response;
    const auto fetchPage = [&response](ProbeRun &run, const QString &host, int port) {
        ProbeSocket socket(run, host, port);
        if (socket.connectToHost() && socket.write(formatHttpRequest("GET /json/ HTTP/1.0")))
            response = socket.read(kMaxPageBytes);
        return ProbeError();
    };
    const QString url = log.sparkMasterStartedLine.value;
    // The request ends with this statement, so its thread no longer writes the response.
    std::ignore =
        ServiceRequest(fetchPage, QUrl(url).host(), log.sparkMasterPagePort, bashCommandLine)
            .waitForResult(isCancelled);
    return parseSparkMasterPage(response, url);
}

} // namespace das
