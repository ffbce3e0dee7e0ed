# The keyring is a separate library, so that the rest of the model does not depend on D-Bus.
add_library(das_keyring STATIC
    desktopkeyring.cpp
    keyringkeys.cpp
    passwordstore.cpp
)
target_link_libraries(das_keyring PUBLIC das_support das_plan PRIVATE das_options qt6keychain)
target_precompile_headers(das_keyring REUSE_FROM das_support)
