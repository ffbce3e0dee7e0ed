#include "frame/widgets/wrappingcheckbox.h"

#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"

#include <QCheckBox>
#include <QResizeEvent>
#include <QTextLayout>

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
    QTextLayout layout(m_label, font());
    QStringList lines;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width() - indicatorWidth);
        lines.append(m_label.sliced(line.textStart(), line.textLength()).trimmed());
    }
    layout.endLayout();
    setText(lines.join(u'\n'));
}

} // namespace das
