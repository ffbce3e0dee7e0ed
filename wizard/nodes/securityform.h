#pragma once

#include "widgets/form.h"

namespace das {

class PlanPage;

/// The Security tab of the Nodes page. It edits the credentials that replace those of the product
/// pack.
class SecurityForm : public Form {
    Q_OBJECT

public:
    SecurityForm(PlanSession &session, PlanPage &page);

private:
    /// Adds a row for the password `name`, which is one of generatedPasswordNames(). The row is
    /// visible while the plan needs that password. `objectName` starts the names of its widgets.
    FormRow *addPasswordRow(const QString &label, const QString &name, const QString &objectName);
};

} // namespace das
