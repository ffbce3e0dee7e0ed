# This library contains the data files that are compiled into the programs. The files are found by pattern, so a new
# profile needs no change here. Because the library is static, code must call Q_INIT_RESOURCE(NAME) before it reads a file.
add_library(das_resources STATIC)
target_link_libraries(das_resources PUBLIC Qt6::Core)
set_target_properties(das_resources PROPERTIES UNITY_BUILD OFF) # All sources that rcc generates define the same static names.

# das_add_data(TARGET NAME FOLDER FILE...) compiles the files into TARGET as the resource NAME. Each file is then
# available as :/das/<path relative to FOLDER>.
function(das_add_data target name folder)
    set(qrc ${CMAKE_CURRENT_BINARY_DIR}/${name}.qrc)
    set(content "<RCC><qresource prefix=\"/das\">\n")
    foreach(file IN LISTS ARGN)
        file(RELATIVE_PATH alias ${folder} ${file})
        string(APPEND content "<file alias=\"${alias}\">${file}</file>\n")
    endforeach()
    string(APPEND content "</qresource></RCC>\n")
    file(CONFIGURE OUTPUT ${qrc} CONTENT "${content}" @ONLY)
    # Resource format 1 has no modification times, so every checkout of a commit builds the same program.
    add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/qrc_${name}.cpp
        COMMAND Qt6::rcc --name ${name} --no-zstd --format-version 1 --output ${CMAKE_CURRENT_BINARY_DIR}/qrc_${name}.cpp ${qrc}
        DEPENDS ${qrc} ${ARGN} VERBATIM)
    target_sources(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/qrc_${name}.cpp)
endfunction()

function(das_add_resource name)
    file(GLOB_RECURSE files CONFIGURE_DEPENDS ${ARGN})
    set_source_files_properties(${files} PROPERTIES SKIP_AUTOGEN ON)
    das_add_data(das_resources ${name} ${CMAKE_CURRENT_SOURCE_DIR} ${files})
endfunction()

das_add_resource(profiles profiles/*.xml profiles/parts/*.xml)
das_add_resource(samplepack samplepack/*)
das_add_resource(node node/*.sh)
das_add_resource(documents documents/*)
das_add_resource(facts facts/[a-z]*.md)
das_add_resource(explanations explanations/*.md)
das_add_resource(guide guide/*.md guide/pictures/*.png)
das_add_resource(logs logs/*.xml)
das_add_resource(icons icons/*.svg)
das_add_resource(appicon appicon/*.svg)
