
#include "diagram/printing.h"

#include <QObject>
#include <QPrintDialog>
#include <QPrinter>

namespace das {

class PrintingPlugin : public QObject, public Printing {
    Q_OBJECT
    Q_PLUGIN_METADATA(IID "io.github.das_setup.Printing")
    Q_INTERFACES(das::Printing)
public:
    void ask(QWidget *window, const QString &document, const std::optional<QPageLayout> &layout,
             const Accepted &accepted) const override
    {
        const auto printer = std::make_shared<QPrinter>(QPrinter::HighResolution);
        if (layout)
            printer->setPageLayout(*layout);
        printer->setDocName(document);
        auto *dialog = new QPrintDialog(printer.get(), window);
        dialog->setObjectName(QStringLiteral("printDialog"));
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QObject::destroyed, [printer] {}); // which the dialog needs to its end
        connect(dialog, &QDialog::accepted, dialog,
                [printer, accepted] { accepted(printer, printer->printerName()); });
        dialog->open();
    }
};

} // namespace das

#include "printingplugin.moc"
