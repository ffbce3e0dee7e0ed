#include "import/homereading.h"

#include <algorithm>

namespace das {

QString nodeWhere(qsizetype node)
{
    return u"nodes/"_s + QString::number(node);
}

void ImportNotes::see(qsizetype node, const QString &key, const HomeValue &value, const QString &of)
{
    QList<Observation> &seen = observations[key];
    for (qsizetype i = seen.size() - 1; i >= 0 && seen[i].node == node; --i) {
        if (seen[i].value.place == value.place && seen[i].of == of)
            return;
    }
    seen.append({node, value, of});
}

void ImportNotes::addIssue(qsizetype node, const Place &place, const Fault &fault)
{
    find({QString::fromLatin1(fault.id),
          fault.severity,
          nodeWhere(node),
          fault.message,
          fault.detail,
          {fault.fix},
          place});
}

bool ImportNotes::isTold(const Place &place) const
{
    return alsoTold.contains(place) ||
           std::ranges::find(issues, place, &Issue::place) != issues.end();
}

QList<qsizetype> ImportNotes::configured() const
{
    QList<qsizetype> nodes;
    for (qsizetype i = 0; i < homes.size(); ++i) {
        if (!homes[i].isStock)
            nodes.append(i);
    }
    return nodes;
}

} // namespace das
