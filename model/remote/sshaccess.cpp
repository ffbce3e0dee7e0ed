#include "remote/sshaccess.h"

#include "support/fileio.h"
#include "support/text.h"

#include <yaml-cpp/yaml.h>

#include <QDir>
#include <QFileInfo>
#include <QHash>

namespace das {

namespace {

constexpr int kHighestSshPort = 65535;

const QStringList kAnsibleConnectionVariableNames{u"ansible_user"_s,
                                                  u"ansible_port"_s,
                                                  u"ansible_ssh_private_key_file"_s,
                                                  u"ansible_ssh_common_args"_s,
                                                  u"ansible_ssh_extra_args"_s,
                                                  u"ansible_password"_s,
                                                  u"ansible_ssh_pass"_s,
                                                  u"ansible_become_password"_s,
                                                  u"das_user"_s};

using Variables = QHash<QString, QString>;

bool needsEvaluationByAnsible(const YAML::Node &value)
{
    if (!value.IsScalar() || value.Tag() == "!vault")
        return true;
    const QString text = QString::fromStdString(value.Scalar());
    return value.Tag() != "!unsafe" && (text.contains("{{"_L1) || text.contains("{%"_L1));
}

Result<Variables> parseConnectionVariables(const QByteArray &yaml, const QString &file)
{
    try {
        const YAML::Node root = YAML::Load(yaml.toStdString());
        if (!root.IsMap() && !root.IsNull())
            return fail(Text::tr("Write the settings as a YAML mapping of Ansible variables"),
                        file);
        Variables variables;
        for (const auto &entry : root) {
            const QString name = QString::fromStdString(entry.first.Scalar());
            if (!kAnsibleConnectionVariableNames.contains(name) || entry.second.IsNull())
                continue;
            if (needsEvaluationByAnsible(entry.second))
                return fail(Text::tr("Give %1 a plain value. DAS Setup cannot evaluate templates "
                                     "or encrypted values in connection settings")
                                .arg(name),
                            file, entry.first.Mark().line + 1);
            variables.insert(name, QString::fromStdString(entry.second.Scalar()));
        }
        return variables;
    } catch (const YAML::Exception &error) {
        return fail(QString::fromStdString(error.msg), file, error.mark.line + 1);
    }
}

/// Splits `text` into words as Ansible does with Python's shlex. Nothing is expanded.
QStringList splitArguments(const QString &text)
{
    QStringList words;
    bool isInsideArgument = false;
    QChar quote;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar c = text[i];
        if (quote.isNull() && c.isSpace()) {
            isInsideArgument = false;
            continue;
        }
        if (!std::exchange(isInsideArgument, true))
            words.emplaceBack();
        const QChar next = i + 1 < text.size() ? text[i + 1] : QChar();
        const bool canEscapeNextCharacter =
            quote.isNull() || (quote == u'"' && (next == quote || next == c));
        if (c == u'\\' && !next.isNull() && canEscapeNextCharacter)
            words.last() += text[++i];
        else if (c == quote)
            quote = QChar();
        else if (quote.isNull() && (c == u'"' || c == u'\''))
            quote = c;
        else
            words.last() += c;
    }
    return words;
}

} // namespace

Result<SshAccess> withAnsibleSettings(SshAccess access, const QString &settingsFile)
{
    if (settingsFile.isEmpty())
        return access;
    const Result<Variables> variables =
        readFile(settingsFile).and_then([&](const QByteArray &yaml) {
            return parseConnectionVariables(yaml, settingsFile);
        });
    if (!variables)
        return tl::unexpected(variables.error());
    if (variables->contains(u"ansible_port"_s)) {
        access.port = variables->value(u"ansible_port"_s).toInt();
        if (access.port < 1 || access.port > kHighestSshPort)
            return fail(Text::tr("Set ansible_port to a number from 1 to 65535"), settingsFile);
    }
    if (const QString key = variables->value(u"ansible_ssh_private_key_file"_s); !key.isEmpty()) {
        access.keyFile = key.startsWith("~/"_L1)
                             ? QDir::homePath() + key.sliced(1)
                             : QFileInfo(settingsFile).absoluteDir().absoluteFilePath(key);
    }
    access.user = variables->value(u"ansible_user"_s, access.user);
    access.owner = variables->value(u"das_user"_s, access.owner);
    access.password = variables->value(u"ansible_password"_s, access.password);
    access.password = variables->value(u"ansible_ssh_pass"_s, access.password);
    access.sudoPassword = variables->value(u"ansible_become_password"_s, access.sudoPassword);
    access.extraArguments += splitArguments(variables->value(u"ansible_ssh_common_args"_s));
    access.extraArguments += splitArguments(variables->value(u"ansible_ssh_extra_args"_s));
    return access;
}

} // namespace das
