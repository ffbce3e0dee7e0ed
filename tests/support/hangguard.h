#pragma once

#include <QDeadlineTimer>
#include <QTest>

namespace das::test {

/// Fails the test if its scope lasts longer than 30 seconds. This shows that an operation has ended
/// because it was cancelled or had a short timeout, provided that nothing else would end it within
/// a minute. The limit asserts no speed, so that a busy computer does not fail the test.
class HangGuard {
public:
    HangGuard() = default;
    ~HangGuard() { QVERIFY2(!m_deadline.hasExpired(), "the operation hung"); }
    Q_DISABLE_COPY_MOVE(HangGuard)

private:
    QDeadlineTimer m_deadline{std::chrono::seconds(30)};
};

} // namespace das::test
