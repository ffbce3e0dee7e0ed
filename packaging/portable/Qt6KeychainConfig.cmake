# Describes the copy of Debian's QtKeychain that packaging/portable.sh puts into the toolchain. Debian's own CMake files
# refer to Debian's Qt.
find_library(QT6KEYCHAIN_LIBRARY qt6keychain REQUIRED)
add_library(qt6keychain SHARED IMPORTED)
set_target_properties(qt6keychain PROPERTIES IMPORTED_LOCATION ${QT6KEYCHAIN_LIBRARY} INTERFACE_LINK_LIBRARIES Qt6::DBus)
