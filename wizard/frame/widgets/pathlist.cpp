#include "frame/widgets/pathlist.h"

#include "base/support/literals.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"

#include <QHBoxLayout>
#include <QPlainTextEdit>
#include <QPushButton>

namespace das {

PathList::PathList(const QString &id, int visibleRowCount, const PathListTexts &texts)
    : m_list(new QPlainTextEdit)
{
    const QString capitalizedId = id.at(0).toUpper() + id.mid(1);
    setObjectName(id + u's');
    m_list->setObjectName(id + u"sList"_s);
    m_list->setAccessibleName(texts.accessibleName);
    setHelp(*m_list, texts.help);
    m_list->setPlaceholderText(tr("One path per line"));
    m_list->setTabChangesFocus(true);
    m_list->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_list->setAcceptDrops(false); // The field would insert the URL of a dropped file.
    m_list->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_list->setFixedHeight(Grid(this).lines(visibleRowCount + 1));
    auto *layout = newLayout<QHBoxLayout>(this);
    layout->addWidget(m_list, 1);
    QPushButton *addButton = newButton(texts.addButtonText, u"add%1Button"_s.arg(capitalizedId));
    addButton->setAccessibleName(texts.addButtonAccessibleName);
    layout->addWidget(addButton, 0, Qt::AlignTop);
    setFocusProxy(m_list);
    // Make this container focusable, because setTabOrder() would otherwise ignore it and the list
    // inside it.
    setFocusPolicy(Qt::StrongFocus);
    connect(addButton, &QPushButton::clicked, this, &PathList::addPathRequested);
    connect(m_list, &QPlainTextEdit::textChanged, this, [this] { emit pathsEdited(paths()); });
}

QStringList PathList::paths() const
{
    QStringList paths;
    for (const QString &line : m_list->toPlainText().split(u'\n'))
        paths.append(line.trimmed());
    paths.removeAll(QString());
    return paths;
}

void PathList::setPaths(const QStringList &paths)
{
    if (paths == this->paths())
        return;
    const QSignalBlocker blocker(this);
    m_list->setPlainText(paths.join(u'\n'));
    m_list->moveCursor(QTextCursor::End);
}

} // namespace das
