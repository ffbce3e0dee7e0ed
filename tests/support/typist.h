#pragma once

#include "support/person.h"

namespace das::test {

/// What somebody has at hand who sets up the seven nodes of the guide for the first time.
struct ClusterNotes {
    QString pack; ///< the stock pack's zip
    QString databaseHost = QStringLiteral("192.0.2.53");
    QString databasePassword = QStringLiteral("My5ql-secret");
    /// On one line, as WSO2's guide prints its hosts.
    QString hostsLines = QStringLiteral("192.0.2.167 hbase1.example.com 192.0.2.172 "
                                        "hbase3.example.com 192.0.2.168 hbase2.example.com");
    QStringList addresses = {}; ///< of the nodes
    QString repository = QStringLiteral("http://svn.example.com/svn/das300rc_repo");
    QString svnUser = QStringLiteral("das");
    QString svnPassword = QStringLiteral("Svn-s3cret");
};

/// A person who has a keyboard only, and an empty profile.
class Typist {
public:
    Typist();

    Person &person() { return m_person; }
    /// How many values were typed or pasted so far.
    int typed() const { return m_typed; }

    /// Goes from Start to Write, until one key would write the nodes. Ends early where the test has
    /// failed.
    void planCluster(const ClusterNotes &notes);

    /// Types over the field that has the focus.
    void enter(const QString &value);
    void paste(const QString &text);
    /// Tab, until that widget has the focus.
    void tabTo(const QString &name);
    /// Alt+N, once it does something.
    void goOnTo(const QString &step);

private:
    PrivateSettings m_profile; ///< before anything looks into it
    Person m_person;
    int m_typed = 0;
};

} // namespace das::test
