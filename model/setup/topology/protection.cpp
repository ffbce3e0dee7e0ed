#include "setup/topology/protection.h"

#include "base/support/text.h"
#include "setup/topology/databaseencryption.h"

#include <algorithm>

namespace das {

namespace {

ProtectionRow rowOfKey(const ClusterPlan &plan, const std::optional<ServerCertificate> &certificate,
                       const QDateTime &now)
{
    constexpr qint64 kRenewalDays = 30;
    const QString where = u"security/keystore"_s;
    if (plan.security.keystore.isEmpty() && mayBeImported(plan))
        return {.state = State::NotChecked,
                .title = Text::tr("The nodes keep their key"),
                .detail = Text::tr("The plan does not show which key that is.")};
    if (plan.security.keystore.isEmpty() || (certificate && certificate->isWso2Default))
        return {.title = Text::tr("WSO2's published key"),
                .detail = Text::tr("Anyone can pose as a node."),
                .fix = {.label = Text::tr("Create an own key"),
                        .apply =
                            [](ClusterPlan &changed) {
                                changed.security.keystore = kNewKeystorePathPlaceholder;
                            }},
                .where = where};
    if (!certificate)
        return {.state = State::NotChecked,
                .title = Text::tr("Own key"),
                .detail = hasKeystoreFile(plan)
                              ? Text::tr("Its expiry is not known without the keystore.")
                              : Text::tr("It is still to be created, so its expiry is not known.")};
    ProtectionRow row{.state = State::Passed,
                      .title = Text::tr("Own key"),
                      .detail =
                          Text::tr("Its certificate ends on %1.")
                              .arg(certificate->expiryTime.toUTC().date().toString(Qt::ISODate))};
    if (now.daysTo(certificate->expiryTime) < kRenewalDays) {
        row.state = State::Warning;
        row.fix.label = Text::tr("Renew the certificate");
        row.where = where;
    }
    return row;
}

ProtectionRow rowOfAdministrator(const ClusterPlan &plan)
{
    if (plan.security.hasCustomAdminPassword)
        return {.state = State::Passed, .title = Text::tr("Own administrator's password")};
    if (mayBeImported(plan))
        return {.state = State::NotChecked,
                .title = Text::tr("The nodes keep their administrator's password"),
                .detail = Text::tr("The plan does not show whether it is WSO2's.")};
    return {
        .title = Text::tr("The administrator's password is \"admin\""),
        .fix = {.label = Text::tr("Use an own password"),
                .apply =
                    [](ClusterPlan &changed) { changed.security.hasCustomAdminPassword = true; }},
        .where = u"security/ownAdminLogin"_s};
}

ProtectionRow rowOfServer(const ClusterPlan &plan, const ExternalServer &server,
                          Encryption encryption)
{
    QString name = u"%1 (%2)"_s.arg(server.purpose, server.host);
    if (server.isOfHadoop() || server.kind == ExternalServer::Kind::Spark)
        name = server.isOfHadoop() ? u"Hadoop"_s : u"Spark"_s;
    ProtectionRow row{.title = Text::tr("%1 is not encrypted").arg(name)};
    if (encryption == Encryption::NotKnown)
        row = {.state = State::NotChecked,
               .title = Text::tr("%1 may be unencrypted").arg(name),
               .detail = Text::tr("Its server or its driver decides that.")};
    if (server.kind == ExternalServer::Kind::Subversion) {
        row.fix.label = Text::tr("Enter an HTTPS URL");
        row.where = server.where;
    } else if (server.kind == ExternalServer::Kind::Database) {
        row.fix = {.label = Text::tr("Encrypt the connection"),
                   .apply = changeThatDemandsTls(plan, server)};
        row.where = u"connections/%1/urlOptions"_s.arg(server.connection);
    }
    return row;
}

ProtectionRow rowOfConnection(const ClusterPlan &plan, const Connection &connection)
{
    if (connection.server)
        return rowOfServer(plan, *connection.server, connection.encryption);
    if (connection.source == Connection::Source::Publishers)
        return {.title = Text::tr("Events are not encrypted"),
                .detail = Text::tr("Only the publishers' sign-in is.")};
    if (connection.source == Connection::Source::Nobody)
        return {.title = Text::tr("Unused ports are open"),
                .detail = Text::tr("A firewall must keep them closed."),
                .fix = {.label = Text::tr("Review the safe values")},
                .where = u"security/safeValues"_s};
    return {.title = Text::tr("Traffic among the nodes is not encrypted"),
            .detail =
                plan.security.hasClusterPassword
                    ? Text::tr("Hazelcast and Spark ask for a password, but the HA mode has none.")
                    : Text::tr("The plan sets no cluster password.")};
}

} // namespace

QList<ProtectionRow> describeProtection(const ClusterPlan &plan,
                                        const QList<Connection> &connections,
                                        const std::optional<KeystoreInspectionResult> &keystore,
                                        const QDateTime &now)
{
    const bool hasCertificate = keystore && hasKeystoreFile(plan);
    QList<ProtectionRow> rows{
        rowOfKey(plan, hasCertificate ? keystore->certificate : std::nullopt, now),
        rowOfAdministrator(plan)};
    for (const Connection &connection : connections) {
        if (connection.encryption == Encryption::Encrypted ||
            (!connection.server && connection.fromNodes.size() == 1))
            continue;
        if (const ProtectionRow row = rowOfConnection(plan, connection);
            !std::ranges::contains(rows, row.title, &ProtectionRow::title))
            rows.append(row);
    }
    const QString copies = Text::tr("Zips and backups have those files too. The sender has the "
                                    "passwords in a keyring or a secrets file.");
    if (plan.cluster.usesSecureVault)
        return rows << ProtectionRow{
                   .state = State::NotChecked,
                   .title = Text::tr("The nodes have Secure Vault"),
                   .detail =
                       Text::tr("A password that is not in it is plain text in their files.") +
                       u' ' + copies};
    return rows << ProtectionRow{.title =
                                     Text::tr("Passwords are plain text in the files of each node"),
                                 .detail = copies};
}

} // namespace das
