# Builds the code that protoc generates for the simulated NameNode. Our warnings do not apply to it.
find_package(Protobuf REQUIRED)

add_library(das_testwire STATIC
    filestatus.proto
)
protobuf_generate(TARGET das_testwire LANGUAGE cpp)
target_include_directories(das_testwire SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(das_testwire PUBLIC protobuf::libprotobuf-lite)
