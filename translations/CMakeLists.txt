# The translations are compiled into the programs. To add a language, add its .ts file here and list it in
# model/support/languages.cpp.
add_library(das_translations STATIC)
target_link_libraries(das_translations PUBLIC Qt6::Core)
file(GLOB sources CONFIGURE_DEPENDS *.ts)
set(compiled "")
foreach(source IN LISTS sources)
    cmake_path(GET source STEM name)
    # When an English text changes, lupdate keeps its old translation and marks it unfinished. Without -nounfinished,
    # lrelease would include that outdated translation, and users would see it instead of the current English text.
    add_custom_command(OUTPUT ${name}.qm DEPENDS ${source} VERBATIM
        COMMAND ${LRELEASE} -silent -nounfinished ${source} -qm ${name}.qm)
    list(APPEND compiled ${CMAKE_CURRENT_BINARY_DIR}/${name}.qm)
endforeach()
das_add_data(das_translations translations ${CMAKE_CURRENT_BINARY_DIR} ${compiled})
