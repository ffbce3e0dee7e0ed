# Builds the code that protoc generates from the .proto files in this folder. The compiler warning flags of this project do not apply to it.
find_package(Protobuf REQUIRED)

add_library(das_wire STATIC
    hadooprpc.proto
    hbase.proto
    namenode.proto
)
protobuf_generate(TARGET das_wire LANGUAGE cpp)
target_include_directories(das_wire SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(das_wire PUBLIC protobuf::libprotobuf-lite)

# libzookeeper comes without a pkg-config file.
find_path(ZOOKEEPER_INCLUDE_DIR zookeeper/zookeeper.h REQUIRED)
find_library(ZOOKEEPER_LIBRARY zookeeper_mt REQUIRED)
add_library(das_zookeeper INTERFACE)
target_include_directories(das_zookeeper SYSTEM INTERFACE ${ZOOKEEPER_INCLUDE_DIR})
target_link_libraries(das_zookeeper INTERFACE ${ZOOKEEPER_LIBRARY})
