# This library starts local servers such as MariaDB. The tests link it too, so keep its dependencies
# to a minimum.
add_library(das_localserver STATIC localserver.cpp mariadb.cpp)
target_link_libraries(das_localserver PUBLIC das_support PRIVATE das_network das_options Qt6::Network)
target_precompile_headers(das_localserver REUSE_FROM das_support)

add_library(das_sandbox STATIC sandbox.cpp sandboxnodes.cpp sandboxplan.cpp sandboxservers.cpp)
target_link_libraries(das_sandbox
    PUBLIC das_support das_plan das_profile das_change das_output das_localserver
    PRIVATE das_pack das_network das_rules das_services das_script das_prerequisites das_records das_options Qt6::Network)
target_precompile_headers(das_sandbox REUSE_FROM das_support)
