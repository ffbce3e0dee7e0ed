#pragma once

/// \file
/// Creates the SettingAccessor for each kind of member, and the forms that several settings have.
/// Only the rows of the settings use this.

#include "base/plan/settings.h"

#include <algorithm>

namespace das {

template <typename Section, typename Value>
const Value &readStructMember(const void *section, Value Section::*member)
{
    return static_cast<const Section *>(section)->*member;
}

template <typename Section, typename Value>
Value &readStructMember(void *section, Value Section::*member)
{
    return static_cast<Section *>(section)->*member;
}

template <typename Section, typename Value>
void assignDefault(void *section, Value Section::*member)
{
    readStructMember(section, member) = Section().*member;
}

template <auto member>
void resetStructMember(void *section)
{
    assignDefault(section, member);
}

template <auto member>
inline constexpr SettingAccessor kStructMemberAccessor{
    [](const void *section) { return QVariant(readStructMember(section, member)); },
    [](void *section, const QVariant &value) {
        auto &target = readStructMember(section, member);
        target = value.value<std::remove_reference_t<decltype(target)>>();
    },
    resetStructMember<member>};

/// A Setting::defaultValue that is always `value`, a number or a flag.
template <auto value>
QVariant fixedDefault(const void * /*section*/)
{
    return value;
}

template <const QLatin1StringView &text>
QVariant fixedDefaultText(const void * /*section*/)
{
    return QString(text);
}

template <const auto &keywordTable>
QStringList allowedKeywords()
{
    QStringList keywords;
    for (const auto &entry : keywordTable)
        keywords.append(entry.word);
    return keywords;
}

/// Accesses an enum member through its keyword in the plan file, such as "svn". The getter returns
/// an empty string for a value without a keyword. The setter ignores an unknown keyword.
template <auto member, const auto &keywordTable>
inline constexpr SettingAccessor kEnumKeywordAccessor{
    [](const void *section) {
        for (const auto &entry : keywordTable) {
            if (readStructMember(section, member) == entry.value)
                return QVariant(QString(entry.word));
        }
        return QVariant(QString());
    },
    [](void *section, const QVariant &word) {
        for (const auto &entry : keywordTable) {
            if (word.toString() == entry.word)
                readStructMember(section, member) = entry.value;
        }
    },
    resetStructMember<member>, allowedKeywords<keywordTable>};

inline constexpr SettingAccessor kNodeRolesAccessor{
    [](const void *node) { return QVariant(roleNames(readStructMember(node, &NodePlan::roles))); },
    [](void *node, const QVariant &names) {
        for (const Role role : allRoles())
            readStructMember(node, &NodePlan::roles)
                .setFlag(role, names.toStringList().contains(roleName(role)));
    },
    resetStructMember<&NodePlan::roles>, allowedKeywords<kRoleKeywords>};

inline constexpr SettingAccessor kServerTypeAccessor{
    [](const void *connection) {
        return QVariant(QString(readStructMember(connection, &DatabaseConnection::type)->name));
    },
    [](void *connection, const QVariant &name) {
        const auto entry = std::ranges::find(databaseTypes(), name.toString(), &DatabaseType::name);
        if (entry != databaseTypes().end())
            readStructMember(connection, &DatabaseConnection::type) = &*entry;
    },
    resetStructMember<&DatabaseConnection::type>,
    [] {
        QStringList names;
        for (const DatabaseType &type : databaseTypes())
            names.append(type.name);
        return names;
    }};

constexpr SettingForm portNumber(const char *ruleId)
{
    return {.kind = SettingForm::Kind::Number,
            .ruleId = ruleId,
            .minimum = 1,
            .problem = QT_TRANSLATE_NOOP("das", "%1 is not a valid port"),
            .reason = QT_TRANSLATE_NOOP("das", "Enter a port from 1 to 65535.")};
}

inline constexpr SettingForm kJavaFolder{
    .kind = SettingForm::Kind::FullPath,
    .ruleId = "java.home.not-absolute",
    .problem = QT_TRANSLATE_NOOP("das", "The Java folder \"%1\" is not a full path"),
    .reason = QT_TRANSLATE_NOOP("das", "The server is started from another folder.")};

} // namespace das
