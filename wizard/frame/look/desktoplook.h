#pragma once

#include <QString>

namespace das {

/// Sets the application's style and palette. The palette is light or dark like the desktop, unless
/// the user has chosen a colour scheme.
///
/// The environment variable DAS_SETUP_PALETTE ("light" or "dark") overrides the user's colour
/// scheme. It also sets a constant font size, so that screenshots and tests look the same on every
/// desktop.
void applyStyleAndPalette();

/// Returns the user's colour scheme: "light", "dark", or an empty string for the desktop's colours.
QString savedColourScheme();
/// Applies `schemeName` ("light", "dark" or empty) and saves it in the application's settings.
void setColourScheme(const QString &schemeName);

} // namespace das
