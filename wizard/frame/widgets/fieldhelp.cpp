#include "frame/widgets/fieldhelp.h"

#include "frame/widgets/controls.h"

#include <QAccessible>
#include <QTableView>
#include <QToolTip>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kToolTipWidthChars = 60;

/// Inserts line breaks into `text`, because Qt does not wrap plain-text tool tips.
QString wrappedForToolTip(const QString &text)
{
    const QFont font = QToolTip::font();
    return withLineBreaks(text, font, Grid(font).chars(kToolTipWidthChars));
}

void appendColumnHelp(QList<FieldHelp> &help, const QTableView &table)
{
    const QAbstractItemModel &model = *table.model();
    for (int column = 0; column < model.columnCount(); ++column) {
        const QString text = model.headerData(column, Qt::Horizontal, Qt::WhatsThisRole).toString();
        if (!text.isEmpty() && !table.isColumnHidden(column))
            help.append(
                {model.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString(), text});
    }
}

} // namespace

void setHelp(QWidget &field, const QString &text)
{
    field.setWhatsThis(text);
    field.setAccessibleDescription(text);
    field.setToolTip(wrappedForToolTip(text));
}

QVariant helpTextForRole(const QString &text, int role)
{
    switch (role) {
    case Qt::ToolTipRole:
        return wrappedForToolTip(text);
    case Qt::WhatsThisRole:
    case Qt::AccessibleDescriptionRole:
        return text;
    default:
        return {};
    }
}

QList<FieldHelp> collectFieldHelp(const QList<QWidget *> &fields)
{
    QList<FieldHelp> help;
    for (const QWidget *field : fields) {
        if (!field->isVisible())
            continue;
        QList<FieldHelp> fieldHelpEntries;
        const bool isRepeated = !field->hasFocus() &&
                                std::ranges::count(help, field->whatsThis(), &FieldHelp::text) > 0;
        if (!field->whatsThis().isEmpty() && !isRepeated) {
            auto *accessibleInterface =
                QAccessible::queryAccessibleInterface(const_cast<QWidget *>(field));
            fieldHelpEntries.append(
                {accessibleInterface->text(QAccessible::Name), field->whatsThis()});
        }
        if (const auto *table = qobject_cast<const QTableView *>(field))
            appendColumnHelp(fieldHelpEntries, *table);
        help = field->hasFocus() ? fieldHelpEntries + help : help + fieldHelpEntries;
    }
    return help;
}

} // namespace das
