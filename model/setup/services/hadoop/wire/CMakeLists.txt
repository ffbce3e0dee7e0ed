# Builds the code that protoc generates from the .proto files in this folder. The compiler warning flags of this project do not apply to it.
add_library(das_wire STATIC
    hadooprpc.proto
    hbase.proto
    namenode.proto
)
protobuf_generate(TARGET das_wire LANGUAGE cpp)
target_include_directories(das_wire SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(das_wire PUBLIC protobuf::libprotobuf-lite)

add_library(das_zookeeper INTERFACE)
target_include_directories(das_zookeeper SYSTEM INTERFACE ${ZOOKEEPER_INCLUDE_DIR})
target_link_libraries(das_zookeeper INTERFACE ${ZOOKEEPER_LIBRARY})
