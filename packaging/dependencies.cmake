# Finds the libraries and tools that the programs need. A REQUIRED search would stop at the first missing one, so this file
# searches for all of them and then lists everything that is missing. packaging/packages-build lists their Debian packages.
set(missing "")

# das_require(DESCRIPTION CONDITION...) adds DESCRIPTION to the list of missing dependencies unless CONDITION is true.
macro(das_require description)
    if(NOT (${ARGN}))
        string(APPEND missing "\n  ${description}")
    endif()
endmacro()

set(qt_modules Concurrent Core DBus Network Sql Svg Widgets Xml)
find_package(Qt6 6.4 QUIET OPTIONAL_COMPONENTS ${qt_modules})
list(JOIN qt_modules ", " qt_module_names)
das_require("Qt 6.4 or later, with the modules ${qt_module_names}" Qt6_FOUND)
if(Qt6_FOUND)
    foreach(module IN LISTS qt_modules)
        das_require("the module ${module} of Qt 6" Qt6${module}_FOUND)
    endforeach()
    find_package(Qt6Keychain QUIET) # Its CMake files fail with an obscure error if Qt was not found.
endif()
# Qt's CMake package LinguistTools would require the development files of all of Qt's tools.
find_program(LRELEASE lrelease HINTS ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS})
das_require("the program lrelease of Qt 6" LRELEASE)
das_require("QtKeychain for Qt 6" Qt6Keychain_FOUND)

foreach(package CLI11 Protobuf RapidJSON)
    find_package(${package} QUIET)
    das_require(${package} ${package}_FOUND)
endforeach()
das_require("the program protoc" Protobuf_PROTOC_EXECUTABLE)

find_package(PkgConfig QUIET)
das_require("the program pkg-config" PkgConfig_FOUND)
if(PkgConfig_FOUND)
    foreach(library apr-1 apr-util-1 libarchive libcrypto libmariadb libzip)
        string(TOUPPER ${library} name)
        pkg_check_modules(${name} QUIET IMPORTED_TARGET ${library})
        das_require(${library} ${name}_FOUND)
    endforeach()
endif()

# These libraries are found by their files, because not every system has a CMake or pkg-config file for them.
find_path(CSV_INCLUDE_DIR csv.h)
find_library(CSV_LIBRARY csv)
das_require("libcsv" CSV_INCLUDE_DIR AND CSV_LIBRARY)
find_path(DTL_INCLUDE_DIR dtl/dtl.hpp)
das_require("dtl, the diff template library" DTL_INCLUDE_DIR)
find_path(MUSTACHE_INCLUDE_DIR kainjow/mustache.hpp)
das_require("Kainjow Mustache" MUSTACHE_INCLUDE_DIR)
find_path(ZOOKEEPER_INCLUDE_DIR zookeeper/zookeeper.h)
find_library(ZOOKEEPER_LIBRARY zookeeper_mt)
das_require("libzookeeper_mt, the C client of ZooKeeper" ZOOKEEPER_INCLUDE_DIR AND ZOOKEEPER_LIBRARY)

# The pkg-config files of Subversion require development packages that the programs do not need.
find_path(SVN_INCLUDE_DIR svn_ra.h PATH_SUFFIXES subversion-1)
find_library(SVN_RA_LIBRARY svn_ra-1)
find_library(SVN_SUBR_LIBRARY svn_subr-1)
das_require("libsvn_ra and libsvn_subr, of Subversion" SVN_INCLUDE_DIR AND SVN_RA_LIBRARY AND SVN_SUBR_LIBRARY)

if(missing)
    message(FATAL_ERROR "Install these libraries and tools, with their development files:${missing}")
endif()
