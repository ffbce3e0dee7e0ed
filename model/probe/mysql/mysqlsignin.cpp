#include "probe/mysql/mysqlsignin.h"

#include "probe/databases/databaseplaces.h"
#include "probe/probesocket.h"
#include "support/text.h"

namespace das {

namespace {

constexpr qsizetype kPacketHeaderSize = 4;

tl::unexpected<ProbeFault> otherProtocol(ProbeSocket &socket, const DatabaseConnection &mysql,
                                         QByteArray bytes, const ProbeRun &run)
{
    constexpr qsizetype kEnoughToSee = 40;
    if (bytes.size() <= kPacketHeaderSize)
        bytes += socket.readUntil("\n", kEnoughToSee);
    return tl::unexpected(ProbeFault{
        Text::tr("%1 is not a MySQL server: %2").arg(databaseTarget(mysql), protocolOf(bytes, run)),
        Text::tr("Check the port; MySQL's is 3306 by default")});
}

} // namespace

ProbeResult<MySqlHandshake> readMySqlGreeting(ProbeRun &run, const DatabaseConnection &mysql)
{
    ProbeSocket socket(run, mysql.host.trimmed(), mysql.port);
    const QByteArray header =
        socket.connectToHost() ? socket.read(kPacketHeaderSize) : QByteArray();
    if (socket.failure() != SocketFailure::None)
        return tl::unexpected(socket.fault(mysql.type->title));
    const qsizetype length = greetingLength(header);
    if (length == 0)
        return otherProtocol(socket, mysql, header, run);
    const QByteArray body = socket.read(length);
    if (socket.failure() != SocketFailure::None)
        return tl::unexpected(socket.fault(mysql.type->title));
    const Result<MySqlGreeting> greeting = parseGreeting(body);
    if (!greeting)
        return otherProtocol(socket, mysql, header + body, run);
    if (greeting->refusal != 0)
        return tl::unexpected(mySqlFault(greeting->refusal, run.quoted(greeting->refusalReason),
                                         {mysql.user, databaseTarget(mysql)}));
    return MySqlHandshake{*greeting, socket.address()};
}

MySqlAccount accountOf(const ProbeInput &input, const MySqlHandshake &handshake)
{
    const DatabaseConnection &mysql = input.plan.connection();
    return {handshake.address, mysql.port, mysql.user, passwordOf(input),
            usesTls(mysql, handshake.greeting)};
}

ProbeFault faultOf(const MySqlSession &session, const ProbeInput &input, const ProbeRun &run)
{
    const DatabaseConnection &mysql = input.plan.connection();
    const DatabaseCaller caller{mysql.user, databaseTarget(mysql), !passwordOf(input).isEmpty()};
    if (run.isCancelled())
        return {Text::tr("Stopped")};
    if (session.isTimeUp())
        return slowServerFault(caller.target, run);
    return mySqlFault(session.errorCode(), session.errorText(), caller);
}

} // namespace das
