#pragma once

#include <QCheckBox>

namespace das {

/// A check box whose text continues on further lines if the box is too narrow for it.
class WrappingCheckBox : public QCheckBox {
    Q_OBJECT

public:
    WrappingCheckBox(const QString &label, const QString &objectName, const QString &help);

    /// Sets the text. Do not call setText(), which holds the text with its current line breaks.
    void setLabel(const QString &label);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void wrapLabel();

    QString m_label;
};

} // namespace das
