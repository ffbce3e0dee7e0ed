#include "bundle/shelllibrary.h"

#include "support/literals.h"

#include <QRegularExpression>

#include <utility>

namespace das {

ShellLibrary::ShellLibrary(const QString &script)
{
    static const QString hereDocument = uR"(.*<<(\w+).*\n(?:.*\n)*?\g{-1}\n)"_s;
    static const QString oneLineBody = uR"(\{ .*[;&] \}\n)"_s;
    static const QString longBody = uR"([{(].*\n(?>%1|.*\n)*?[})]\n)"_s.arg(hereDocument);
    static const QRegularExpression functionOrLinePattern(
        uR"(^(\w+)\(\) (?:%1|%2)|^[^#\n].*\n)"_s.arg(oneLineBody, longBody),
        QRegularExpression::MultilineOption);
    for (const QRegularExpressionMatch &match : functionOrLinePattern.globalMatch(script)) {
        const QString name = match.captured(1);
        if (!name.isEmpty())
            m_indexByFunctionName.insert(name, m_blocks.size());
        m_blocks.append({.text = match.captured(), .isFunction = !name.isEmpty()});
    }
    static const QRegularExpression wordSeparatorPattern(uR"(\W+)"_s);
    for (Block &block : m_blocks) {
        for (const QString &word : block.text.split(wordSeparatorPattern)) {
            if (const qsizetype index = m_indexByFunctionName.value(word, -1); index >= 0)
                block.usedFunctions.append(index);
        }
    }
}

QString ShellLibrary::scriptFor(const QString &name) const
{
    QList<qsizetype> pending;
    for (qsizetype index = 0; index < m_blocks.size(); ++index) {
        if (!m_blocks[index].isFunction)
            pending.append(index);
    }
    if (m_indexByFunctionName.contains(name))
        pending.append(m_indexByFunctionName[name]);
    QList<bool> isNeeded(m_blocks.size(), false);
    while (!pending.isEmpty()) {
        const qsizetype index = pending.takeLast();
        if (!std::exchange(isNeeded[index], true))
            pending += m_blocks[index].usedFunctions;
    }
    QString script;
    for (qsizetype index = 0; index < m_blocks.size(); ++index) {
        if (isNeeded[index])
            script += m_blocks[index].text;
    }
    return script;
}

} // namespace das
