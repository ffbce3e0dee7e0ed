# The tests start their servers with this library too, so it depends on as little as possible.
add_library(das_localserver STATIC localserver.cpp mariadb.cpp)
target_link_libraries(das_localserver PUBLIC das_support PRIVATE das_options Qt6::Network)

add_library(das_sandbox STATIC sandbox.cpp sandboxnodes.cpp sandboxplan.cpp sandboxservers.cpp)
target_link_libraries(das_sandbox PUBLIC das_probe das_localserver PRIVATE das_options Qt6::Network)
