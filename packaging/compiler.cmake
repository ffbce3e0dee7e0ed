# Checks the compiler, and links the standard library of GCC 16 so that the programs run on systems that have an older one.
set(oldest_GNU 16)
set(oldest_Clang 22)
if(NOT CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL "${oldest_${CMAKE_CXX_COMPILER_ID}}")
    message(FATAL_ERROR "DAS Setup needs GCC ${oldest_GNU} or later, but ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_ID} "
                        "${CMAKE_CXX_COMPILER_VERSION}. Name another compiler in the variable CXX, and run CMake with --fresh. "
                        "packaging/run.sh can download one.")
endif()

# Clang uses GCC's standard library, but searches only the system's folders for it. It gets the folder of the GCC in the PATH.
set(gcc ${CMAKE_CXX_COMPILER})
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    set(gcc c++)
endif()
execute_process(COMMAND ${gcc} -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE
                COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    add_compile_options(--gcc-install-dir=${gcc_folder})
    add_link_options(--gcc-install-dir=${gcc_folder})
endif()

if(DAS_SANITIZE)
    # The sanitizers replace functions of the shared standard library. Their builds are never installed.
    set(CMAKE_BUILD_RPATH ${gcc_folder})
else()
    # The programs contain their part of the standard library. Qt and Protocol Buffers still load the system's. The symbols of our
    # copy are hidden, because they would otherwise replace some functions of that library and leave others.
    add_link_options(-static-libstdc++ LINKER:--exclude-libs,libstdc++.a)
endif()
