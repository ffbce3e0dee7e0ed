#pragma once

#include <QObject>

namespace das {

/// Makes the mouse wheel scroll the page instead of changing the spin box, combo box or tab bar
/// under the pointer. It applies to the whole application while it exists.
///
/// The field with the focus is no exception, because a page focuses its first field by itself.
class WheelGuard : public QObject {
public:
    explicit WheelGuard(QObject *parent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace das
