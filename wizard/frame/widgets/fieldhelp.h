#pragma once

#include <QList>
#include <QString>
#include <QVariant>

class QWidget;

namespace das {

/// The help for one field or table column, as listed in the page's help dialog.
struct FieldHelp {
    QString label;
    QString text;

    bool operator==(const FieldHelp &) const = default;
};

/// Sets the help text of an input field. The text becomes the field's tool tip, its description
/// for screen readers and its entry in the page's help. It should explain what the value is, where
/// it is written, and what fails if it is wrong.
void setHelp(QWidget &field, const QString &text);

/// Returns `text` if `role` is the tool tip, What's This or accessible description role, and an
/// invalid QVariant otherwise. Call it from a model's headerData() to give a column a help text.
QVariant helpTextForRole(const QString &text, int role);

/// Returns the help of all visible `fields`, including the columns of tables. The help of the
/// focused field comes first.
QList<FieldHelp> collectFieldHelp(const QList<QWidget *> &fields);

} // namespace das
