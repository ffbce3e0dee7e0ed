#pragma once

#include "keyring/keyring.h"

#include <QMap>
#include <QObject>
#include <QTimer>

namespace das::test {

/// An in-memory keyring that replies from the event loop, like a real keyring.
class FakeKeyring : public Keyring {
public:
    void read(const QString &key, const Callback &done) override
    {
        ++reads;
        const bool hasEntry = entries.contains(key);
        replyLater(done,
                   {hasEntry ? KeyringReply::Done : KeyringReply::Absent, entries.value(key)});
    }
    void write(const QString &key, const QString &password, const Callback &done) override
    {
        if (refusal == KeyringReply::Done)
            entries.insert(key, password);
        replyLater(done, {KeyringReply::Done, {}});
    }
    void remove(const QString &key, const Callback &done) override
    {
        if (refusal == KeyringReply::Done)
            entries.remove(key);
        replyLater(done, {KeyringReply::Done, {}});
    }

    QMap<QString, QString> entries;
    /// The error with which every keyring request fails. The default, Done, lets requests succeed.
    KeyringReply::Kind refusal = KeyringReply::Done;
    int reads = 0;

private:
    void replyLater(const Callback &done, KeyringReply reply)
    {
        if (refusal != KeyringReply::Done)
            reply = {refusal, {}};
        QTimer::singleShot(0, &m_context, [done, reply] { done(reply); });
    }

    QObject m_context;
};

} // namespace das::test
