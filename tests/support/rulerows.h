#pragma once

#include "setup/rules/rules.h"

namespace das::test {

/// Returns true if the rule `id` judges the files of a product pack or an installation folder.
inline bool isPackContentRule(const QString &id)
{
    return findRule(id)->flags.testFlag(IssueFlag::AboutFiles);
}

} // namespace das::test
