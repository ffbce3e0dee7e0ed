#include "frame/widgets/wrappingcheckbox.h"

#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"

namespace das {

WrappingCheckBox::WrappingCheckBox(const QString &label, const QString &objectName,
                                   const QString &help)
{
    setObjectName(objectName);
    setHelp(*this, help);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setLabel(label);
}

void WrappingCheckBox::setLabel(const QString &label)
{
    m_label = label;
    setAccessibleName(withoutMnemonic(label));
    wrapLabel();
}

void WrappingCheckBox::resizeEvent(QResizeEvent *event)
{
    QCheckBox::resizeEvent(event);
    wrapLabel();
}

void WrappingCheckBox::wrapLabel()
{
    const int indicatorWidth = Grid(this).lines(2);
    setText(withLineBreaks(m_label, font(), width() - indicatorWidth));
}

} // namespace das
