#include "pack/stockvalues.h"

#include "document/planedit.h"
#include "profile/expand.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

/// A value that all packs have when they are unpacked.
struct StockValue {
    QLatin1StringView edit;  ///< that writes it
    QLatin1StringView value; ///< empty: none stands there
    bool isBegin = false;    ///< what stands there begins so
};

/// Each is a value that setting up a cluster changes, in the tables of the guides; what differs
/// between the versions is left out (facts: files, original settings).
constexpr std::array kStockValues{
    StockValue{"clustering.enable"_L1, "false"_L1},
    StockValue{"clustering.host"_L1, "127.0.0.1"_L1},
    StockValue{"clustering.port"_L1, "4000"_L1},
    StockValue{"server.hostName"_L1, {}},
    StockValue{"server.managementHostName"_L1, {}},
    StockValue{"sync.enabled"_L1, "false"_L1},
    StockValue{"registry.mount.governance.kind"_L1, {}},
    StockValue{"registry.mount.config.kind"_L1, {}},
    StockValue{"users.dataSource"_L1, "jdbc/WSO2CarbonDB"_L1},
    StockValue{"carbonDb.url"_L1, "jdbc:h2:"_L1, true},
    StockValue{"userDb.url"_L1, {}},
    StockValue{"metricsDb.url"_L1, "jdbc:h2:"_L1, true},
    StockValue{"processedDb.url"_L1, "jdbc:h2:"_L1, true},
    StockValue{"eventDb.url"_L1, "jdbc:h2:"_L1, true},
    StockValue{"store.events.hbase"_L1,
               "org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsRecordStore"_L1},
    StockValue{"ha.on"_L1, "false"_L1},
    StockValue{"spark.master"_L1, "local"_L1},
    StockValue{"spark.symbolicLink"_L1, {}},
};

bool isStock(const QString &value, const StockValue &row)
{
    return value.isEmpty() || (row.isBegin ? value.startsWith(row.value) : value == row.value);
}

/// Whether a place of the file says something else, or says it twice. What cannot be read is the
/// business of those who have to change it.
bool isEdited(const PackSource &pack, const FileTemplate &file, const Facts &facts)
{
    std::optional<SourceText> source;
    for (const EditTemplate &edit : file.edits) {
        const auto row = std::ranges::find(kStockValues, edit.op.id, &StockValue::edit);
        if (row == kStockValues.end() && edit.op.id != "server.offset"_L1)
            continue;
        if (!source) {
            const Result<std::optional<PackFile>> read = pack.read(file.path);
            const Result<SourceText> text =
                read && *read ? decodeDocument(file.kind, (*read)->bytes, file.path)
                              : Result<SourceText>(fail(QString(), file.path));
            if (!text)
                return false;
            source = *text;
        }
        EditOp op;
        op.at = filledIn(edit.op.at, facts);
        const Result<QString> value = currentValue(file.kind, *source, op);
        const bool isUsual =
            value && (row == kStockValues.end() ? *value == facts.texts.value(u"node.portOffset"_s)
                                                : isStock(value->trimmed(), *row));
        if (!isUsual)
            return true;
    }
    return false;
}

} // namespace

QStringList editedFiles(const PackSource &pack, const ProductProfile &profile)
{
    const HomeNames names = stockNames(profile);
    const ClusterPlan plan;
    const Secrets none;
    NodePlan node;
    node.portOffset = profile.traits.portOffset;
    const Facts facts = FactsOfNodes(profile, plan, none, names).of(node);
    QStringList edited;
    for (const FileTemplate &file : profile.files) {
        if (!edited.contains(file.path) && isEdited(pack, file, facts))
            edited.append(file.path);
    }
    return edited;
}

bool isConfigured(const QString &path, const ProductProfile &profile)
{
    const Result<std::unique_ptr<PackSource>> pack = path.isEmpty() ? fail({}) : openPack(path);
    return pack && !editedFiles(**pack, profile).isEmpty();
}

} // namespace das
