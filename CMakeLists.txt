cmake_minimum_required(VERSION 4.4)
project(das-setup VERSION 1.1.0 LANGUAGES CXX
        DESCRIPTION "Sets up clusters of WSO2 DAS and EI Analytics")
set(DAS_RELEASE_DATE 2027-01-10)

option(DAS_WERROR "Treat warnings as errors" OFF)
option(BUILD_TESTING "Build the tests" ON)
option(DAS_FUZZ "Build the fuzz targets, too; the compiler must be clang" OFF)
set(DAS_SANITIZE "" CACHE STRING "Sanitizers to build with, such as address,undefined")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # The project has no modules, and CMake leaves scanned sources out of a unity build.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
include(packaging/compiler.cmake)

# Each object of a unity build instantiates the same templates of Qt again, which takes seconds. So each library is compiled as one
# object. A very large target overrides this with its own UNITY_BUILD_BATCH_SIZE.
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
set(CMAKE_UNITY_BUILD_RELOCATABLE ON) # Lets ccache share objects between checkouts.

find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE})
    # ccache does not recognize GCC behind a script named c++. For an unknown compiler, it rebuilds the precompiled headers in each
    # checkout, and with them all objects.
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
        list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_COMPILERTYPE=gcc)
    endif()
endif()

# Release builds are hardened. Qt requires position-independent code in every build type.
include(CheckPIESupported)
check_pie_supported()
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(DAS_HARDENED $<CONFIG:Release,RelWithDebInfo>)
add_compile_options($<${DAS_HARDENED}:-U_FORTIFY_SOURCE> $<${DAS_HARDENED}:-D_FORTIFY_SOURCE=3>
                    $<${DAS_HARDENED}:-fstack-protector-strong> $<${DAS_HARDENED}:-fstack-clash-protection>)
# Every build type binds its symbols at the start. Qt 6.4 runs the function of QProcess::setChildProcessModifier() on a very small
# stack, which has no room for the dynamic linker.
add_link_options(LINKER:-z,relro,-z,now)
# Keep the path of the source folder out of the released programs, so that builds are reproducible.
add_compile_options($<${DAS_HARDENED}:-ffile-prefix-map=${PROJECT_SOURCE_DIR}=.>)

include(packaging/dependencies.cmake)
include(GNUInstallDirs)
qt_standard_project_setup()
set(CMAKE_AUTOMOC OFF) # It is slow; see wizard/CMakeLists.txt.
set(CMAKE_AUTOUIC OFF)

# Every target links this library privately to get the common warnings, definitions and sanitizers.
add_library(das_options INTERFACE)
target_compile_options(das_options INTERFACE
    -fPIC # Programs get the same option as libraries, so that they can use the same precompiled header.
    -fno-exceptions # Errors are values of Result. The code for unwinding would take a tenth of the time to compile.
    -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wcast-qual
    $<$<VERSION_LESS:${Qt6_VERSION},6.5>:-Wconversion> # Macros such as QTRY_COMPARE() trigger this warning since Qt 6.5.
    $<${DAS_HARDENED}:-Wdate-time>
    # In a unity build, GCC treats each included source as a header and warns about types in anonymous namespaces.
    $<$<AND:$<BOOL:${CMAKE_UNITY_BUILD}>,$<CXX_COMPILER_ID:GNU>>:-Wno-subobject-linkage>
    $<$<BOOL:${DAS_WERROR}>:-Werror>)
target_compile_definitions(das_options INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_CAST_FROM_BYTEARRAY QT_NO_URL_CAST_FROM_STRING
    QT_NO_NARROWING_CONVERSIONS_IN_CONNECT QT_NO_FOREACH QT_STRICT_ITERATORS)
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5)
    # Do not warn about functions deprecated after Qt 6.4, because their replacements may be missing in Qt 6.4.
    target_compile_definitions(das_options INTERFACE QT_WARN_DEPRECATED_UP_TO=0x060400)
endif()
if(DAS_SANITIZE)
    target_compile_options(das_options INTERFACE -fsanitize=${DAS_SANITIZE} -fno-omit-frame-pointer
                           -fno-sanitize-recover=undefined)
    target_link_options(das_options INTERFACE -fsanitize=${DAS_SANITIZE})
endif()
if(DAS_FUZZ)
    target_compile_options(das_options INTERFACE -fsanitize=fuzzer-no-link)
endif()

# These headers are precompiled for all targets. Only a unity build adds the project's own, so that the other builds still report
# a missing include, and the warnings that a precompiled header suppresses.
set(DAS_COMMON_HEADERS
    <QByteArray> <QCoreApplication> <QFile> <QHash> <QList> <QMap> <QString> <QStringList> <QStringView>
    <algorithm> <functional> <memory> <optional>)
if(CMAKE_UNITY_BUILD)
    list(APPEND DAS_COMMON_HEADERS
        <QDateTime> <QDir> <QFileInfo> <QJsonArray> <QJsonDocument> <QJsonObject> <QProcess> <QRegularExpression> <QSet> <QUrl>
        <QVersionNumber> <base/support/fileio.h> <base/support/result.h> <base/support/text.h> <base/plan/clusterplan.h>
        <base/plan/issue.h> <base/plan/secrets.h> <base/profile/productprofile.h>)
endif()

set(DAS_DOCS_DIR ${PROJECT_BINARY_DIR}/docs) # The folder for the generated man pages and shell completions.

add_subdirectory(resources)
add_subdirectory(translations)
add_subdirectory(model)
add_subdirectory(wizard)
add_subdirectory(app)
add_subdirectory(packaging)

if(BUILD_TESTING)
    enable_testing()
    add_subdirectory(tests/bench)
    add_subdirectory(tests)
endif()
