#pragma once

#include <QBoxLayout>

namespace das {

/// A layout that places its items side by side, or stacks them vertically if they do not fit.
class WrappingRow : public QBoxLayout {
public:
    /// Creates a layout without margins. `spacing` is in line heights (see Grid).
    explicit WrappingRow(qreal spacing, QWidget *parent = nullptr);

    void setGeometry(const QRect &rect) override;
};

} // namespace das
