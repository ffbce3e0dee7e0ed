#pragma once

#include "keyring/keyring.h"

#include <QMap>
#include <QObject>
#include <QTimer>

namespace das::test {

/// A keyring in memory that answers from the event loop, as a real one does.
class FakeKeyring : public Keyring {
public:
    void read(const QString &key, const Callback &done) override
    {
        ++reads;
        const bool isThere = entries.contains(key);
        answer(done, {isThere ? KeyringReply::Done : KeyringReply::Absent, entries.value(key)});
    }
    void write(const QString &key, const QString &password, const Callback &done) override
    {
        if (refusal == KeyringReply::Done)
            entries.insert(key, password);
        answer(done, {KeyringReply::Done, {}});
    }
    void remove(const QString &key, const Callback &done) override
    {
        if (refusal == KeyringReply::Done)
            entries.remove(key);
        answer(done, {KeyringReply::Done, {}});
    }

    QMap<QString, QString> entries;
    KeyringReply::Kind refusal = KeyringReply::Done; ///< else the answer to everything
    int reads = 0;

private:
    void answer(const Callback &done, KeyringReply said)
    {
        if (refusal != KeyringReply::Done)
            said = {refusal, {}};
        QTimer::singleShot(0, &m_life, [done, said] { done(said); });
    }

    QObject m_life;
};

} // namespace das::test
