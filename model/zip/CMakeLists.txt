pkg_check_modules(LIBZIP REQUIRED IMPORTED_TARGET libzip)

add_library(das_zip STATIC
    ziparchive.cpp
    zipcopy.cpp
    zipdirectory.cpp
    zipentries.cpp
    zippack.cpp
    zipsplice.cpp
)
target_link_libraries(das_zip PUBLIC das_model PkgConfig::LIBZIP PRIVATE das_options)
target_precompile_headers(das_zip REUSE_FROM das_support)

das_add_plugin(das-setup das-archives archivesplugin.cpp das_zip)
