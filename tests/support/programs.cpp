#include "support/programs.h"

namespace das::test {

QString cliProgram()
{
    return QStringLiteral(DAS_SETUP_PROGRAM);
}

QString wizardProgram()
{
    return QStringLiteral(DAS_SETUP_WIZARD_PROGRAM);
}

} // namespace das::test
