#include "base/support/result.h"

namespace das {

QString Error::text() const
{
    if (file.isEmpty())
        return message;
    if (line <= 0)
        return file + u": "_s + message;
    return file + u':' + QString::number(line) + u": "_s + message;
}

std::unexpected<Error> fail(QString message, QString file, int line)
{
    return std::unexpected(Error{std::move(message), std::move(file), line});
}

} // namespace das
