#pragma once

#include <QString>
#include <QStringList>

namespace das::test {

inline constexpr char kMissingPacksMessage[] =
    "WSO2's original files are missing. Set DAS_SETUP_STOCK to a folder of unpacked product packs.";

/// Returns the folder that contains WSO2's unpacked product packs: DAS_SETUP_STOCK if it is set,
/// otherwise ../shared/stock beside the checkout. Returns an empty string if it does not exist.
QString unpackedPacksFolder();

/// Returns the names of the unpacked WSO2 products that are available to tests, such as
/// "wso2das-3.0.0". If their folder is missing, returns an empty list and logs that the test is
/// partly skipped.
QStringList unpackedPackNames();

/// Returns the folder with the cases of real users, which is beside the unpacked product packs.
QString fieldCasesFolder();

/// Returns the absolute path of the project's `tests` folder.
QString testSourcesFolder();

/// Returns the absolute path of the project's root folder.
QString projectRootFolder();

} // namespace das::test

/// Skips the test if the unpacked WSO2 products are not available. In CI, the test fails instead.
#define DAS_NEEDS_PRODUCT_PACKS()                                                                  \
    do {                                                                                           \
        if (das::test::unpackedPacksFolder().isEmpty()) {                                          \
            if (qEnvironmentVariableIsSet("CI"))                                                   \
                QFAIL(das::test::kMissingPacksMessage);                                            \
            QSKIP(das::test::kMissingPacksMessage);                                                \
        }                                                                                          \
    } while (false)
