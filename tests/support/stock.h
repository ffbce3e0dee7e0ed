#pragma once

#include <QString>
#include <QStringList>

namespace das::test {

inline constexpr char kMissingPacksMessage[] =
    "WSO2's original files are missing. Set DAS_SETUP_STOCK to a folder of unpacked product packs.";

/// Returns the folder that contains WSO2's unpacked product packs: that of DAS_SETUP_STOCK, or an
/// empty string if the variable is not set.
QString unpackedPacksFolder();

/// Returns the names of the unpacked WSO2 products that are available to tests, such as
/// "wso2das-3.0.0". If their folder is missing, returns an empty list and logs that the test is
/// partly skipped.
QStringList unpackedPackNames();

/// Returns the folder with the cases of real users: that of DAS_SETUP_FIELD_CASES, or an empty
/// string.
QString fieldCasesFolder();

/// Returns the folder with the texts of WSO2's two guides: that of DAS_SETUP_GUIDES, or an empty
/// string.
QString guideCopiesFolder();

/// Returns the absolute path of the project's `tests` folder.
QString testSourcesFolder();

/// Returns the absolute path of the project's root folder.
QString projectRootFolder();

} // namespace das::test

/// Skips the test if the unpacked WSO2 products are not available.
#define DAS_NEEDS_PRODUCT_PACKS()                                                                  \
    do {                                                                                           \
        if (das::test::unpackedPacksFolder().isEmpty())                                            \
            QSKIP(das::test::kMissingPacksMessage);                                                \
    } while (false)
