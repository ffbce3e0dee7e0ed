#include "diagram/diagramprint.h"

#include "diagram/printing.h"
#include "support/plugin.h"
#include "support/text.h"

#include <QPagedPaintDevice>
#include <QPainter>

namespace das {

namespace {

Result<> print(QPagedPaintDevice &printer, const QString &name, const DiagramSheet &sheet)
{
    QPainter painter;
    if (!painter.begin(&printer))
        return fail(
            Text::tr("The printer %1 does not respond. Check that it is on, or export a PDF file.")
                .arg(name));
    const qreal scale = printer.width() / kDiagramPageSize.width();
    painter.scale(scale, scale);
    paintSheet(painter, sheet);
    if (!painter.end())
        return fail(Text::tr("Printing on %1 was interrupted.").arg(name));
    return {};
}

} // namespace

const Result<const Printing *> &printing()
{
    static const Result<const Printing *> loaded = loadPluginAs<Printing>(u"das-printing"_s);
    return loaded;
}

void askToPrint(QWidget *window, const DiagramSheet &sheet,
                const std::function<void(std::function<Result<>()>)> &started)
{
    if (!printing())
        return started([] { return Result<>(tl::unexpected(printing().error())); });
    (*printing())
        ->ask(window, sheet.notes.name, sheetLayout(),
              [sheet, started](const auto &printer, const QString &name) {
                  started([printer, name, sheet] { return print(*printer, name, sheet); });
              });
}

} // namespace das
