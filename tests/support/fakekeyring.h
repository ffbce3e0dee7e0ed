#pragma once

#include "keyring/keyring.h"

#include <QMap>
#include <QObject>
#include <QTimer>

namespace das::test {

/// An in-memory keyring that replies from the event loop, like a real keyring.
class FakeKeyring : public Keyring {
public:
    void read(const QString &key, const ReplyCallback &onReply) override
    {
        ++readCount;
        const bool hasEntry = entries.contains(key);
        replyLater(onReply,
                   {hasEntry ? KeyringReply::Done : KeyringReply::Absent, entries.value(key)});
    }
    void write(const QString &key, const QString &password, const ReplyCallback &onReply) override
    {
        if (replyStatus == KeyringReply::Done)
            entries.insert(key, password);
        replyLater(onReply, {KeyringReply::Done, {}});
    }
    void remove(const QString &key, const ReplyCallback &onReply) override
    {
        if (replyStatus == KeyringReply::Done)
            entries.remove(key);
        replyLater(onReply, {KeyringReply::Done, {}});
    }

    QMap<QString, QString> entries;
    /// The status of every reply. Set it to an error value to make all requests fail.
    KeyringReply::Kind replyStatus = KeyringReply::Done;
    int readCount = 0;
    int pendingReplyCount = 0;

private:
    void replyLater(const ReplyCallback &onReply, KeyringReply reply)
    {
        if (replyStatus != KeyringReply::Done)
            reply = {replyStatus, {}};
        ++pendingReplyCount;
        QTimer::singleShot(0, &m_timerContext, [this, onReply, reply] {
            --pendingReplyCount;
            onReply(reply);
        });
    }

    QObject m_timerContext;
};

} // namespace das::test
