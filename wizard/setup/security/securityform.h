#pragma once

#include "frame/widgets/form.h"

namespace das {

class PlanPage;

/// The fields of the Security page. Here the user replaces WSO2's default administrator password
/// and key pair, which are the same in every download.
class SecurityForm : public Form {
    Q_OBJECT

public:
    SecurityForm(PlanSession &session, PlanPage &page);

private:
    /// Adds a form row for the administrator password or the keystore password; `name` says which.
    /// The row is visible only while the plan needs that password. `objectName` is the prefix for
    /// the object names of the row's widgets.
    FormRow *addPasswordRow(const QString &label, const QString &name, const QString &objectName);
};

} // namespace das
