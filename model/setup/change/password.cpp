#include "setup/change/password.h"

#include <algorithm>

namespace das {

Password findPassword(const Passwords &passwords, const QString &name)
{
    const auto found = std::ranges::find(passwords, name, &Password::name);
    return found == passwords.end() ? Password{name} : *found;
}

QStringList namesOf(const Passwords &passwords, Password::State state)
{
    QStringList names;
    for (const Password &password : passwords) {
        if (password.state == state && !names.contains(password.name))
            names.append(password.name);
    }
    return names;
}

bool comesFromUser(const Passwords &passwords, const QString &name)
{
    return std::ranges::any_of(passwords, [&name](const Password &password) {
        return password.name == name && password.comesFromUser();
    });
}

Secrets textsForFiles(const Passwords &passwords)
{
    Secrets texts;
    for (const auto &[name, state, value] : passwords) {
        if (value || state == Password::State::Missing)
            texts.insert(name, value.value_or(QStringLiteral("@das-setup:not-given-yet")));
    }
    return texts;
}

} // namespace das
