// Fuzzes the plan reader. Each accepted plan is also written, read again and validated.
#include "base/plan/planjson.h"
#include "base/profile/profilecatalog.h"
#include "fuzz.h"
#include "setup/rules/validate.h"

using namespace das;
using namespace Qt::StringLiterals;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const Result<ClusterPlan> plan = planFromJson(fuzz::bytesOf(data, size), u"file"_s);
    if (!plan)
        return 0;
    const QByteArray written = planToJson(*plan);
    const Result<ClusterPlan> reloadedPlan = planFromJson(written, u"file"_s);
    fuzz::require(reloadedPlan.has_value(), u"a plan that was written can be read"_s);
    fuzz::require(*reloadedPlan == *plan, u"a plan that was written is read as the same plan"_s);
    fuzz::require(planToJson(*reloadedPlan) == written, u"a plan is written as the same bytes"_s);
    for (const Issue &issue : validate(*plan, profileById(plan->product))) {
        fuzz::require(!issue.fix.label.isEmpty(), u"an issue has a fix"_s);
        if (issue.fix.apply) {
            ClusterPlan planAfterAutomaticFix = *plan;
            issue.fix.apply(planAfterAutomaticFix);
            fuzz::require(planAfterAutomaticFix != *plan, u"a fix changes the plan: "_s + issue.id);
        }
    }
    return 0;
}
