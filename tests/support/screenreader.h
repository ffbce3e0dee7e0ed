#pragma once

#include "support/keyringsession.h"

#include <QJsonDocument>

namespace das::test {

/// Runs the wizard on a private X display and D-Bus session, and inspects it through AT-SPI.
class ScreenReader {
public:
    /// `wizardProgram` is the path of the wizard's executable.
    explicit ScreenReader(QString wizardProgram);
    ~ScreenReader();

    /// Returns the name of a required program or package that is missing, or an empty string.
    static QString missingDependency();

    /// Starts the display and the AT-SPI bus and creates a sample plan. Returns false on failure.
    bool start();
    /// Opens the sample plan on `page`, runs screenreader.py with `arguments`, and returns the
    /// script's JSON output. The document is null if the script fails.
    QJsonDocument read(const QString &page, const QStringList &arguments);

private:
    bool startDisplay();

    QString m_wizardProgram;
    KeyringSession m_session;
    QProcessEnvironment m_environment;
    QProcess m_displayServer;
    QProcess m_atSpiLauncher;
};

} // namespace das::test
