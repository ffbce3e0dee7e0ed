#pragma once

#include <QByteArrayList>
#include <QCache>
#include <QMutex>

namespace das {

/// Remembers the latest results of a slow function of a file's contents. That pays because most
/// files are the same on all nodes of a cluster, and stay the same when one value of the plan
/// changes. `Contents` must hold all that the function depends on, so that no result can be out of
/// date. Several threads may use an instance.
template <typename Contents, typename Value>
class RecentResults {
public:
    /// Creates an empty cache for contents with a total size() of up to `capacity`.
    explicit RecentResults(qsizetype capacity) : m_values(capacity) {}

    /// Returns `compute(contents)`, which is called only if the result is not remembered. A failure
    /// is not remembered, because its message is in the language of the moment.
    Value resultFor(const Contents &contents, const auto &compute)
    {
        QMutexLocker lock(&m_mutex);
        if (const Value *remembered = m_values.object(contents))
            return *remembered;
        lock.unlock();
        Value value = compute(contents);
        if constexpr (requires { value.error(); }) {
            if (!value)
                return value;
        }
        lock.relock();
        m_values.insert(contents, new Value(value), contents.size());
        return value;
    }

private:
    QMutex m_mutex;
    QCache<Contents, Value> m_values;
};

/// The capacity for the configuration files of about a hundred nodes, in bytes.
inline constexpr qsizetype kCapacityForNodeFiles = 12 << 20;

/// Several byte arrays, as the `Contents` of RecentResults.
struct ByteArrays {
    QByteArrayList parts;

    qsizetype size() const
    {
        qsizetype sum = 0;
        for (const QByteArray &part : parts)
            sum += part.size();
        return sum;
    }
    bool operator==(const ByteArrays &) const = default;
    friend size_t qHash(const ByteArrays &arrays, size_t seed) { return qHash(arrays.parts, seed); }
};

} // namespace das
