# das_add_model_library(FOLDER FILE...) defines the library das_<FOLDER> from files in that subfolder, and adds its path to the global
# property DAS_MODEL_FOLDERS. A library may use only those that are defined before it; README.md lists them.
function(das_add_model_library folder)
    list(TRANSFORM ARGN PREPEND ${folder}/ OUTPUT_VARIABLE files)
    add_library(das_${folder} STATIC ${files})
    target_include_directories(das_${folder} PUBLIC ${PROJECT_SOURCE_DIR}/model)
    target_link_libraries(das_${folder} PRIVATE das_options)
    if(NOT folder STREQUAL "support")
        target_precompile_headers(das_${folder} REUSE_FROM das_support)
    endif()
    cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME parent)
    set_property(GLOBAL APPEND PROPERTY DAS_MODEL_FOLDERS ${parent}/${folder})
endfunction()

# das_group_model_libraries(TARGET) defines TARGET, which links all libraries that are defined so far.
function(das_group_model_libraries target)
    get_property(libraries GLOBAL PROPERTY DAS_MODEL_FOLDERS)
    list(TRANSFORM libraries REPLACE ".*/" das_)
    add_library(${target} INTERFACE)
    target_link_libraries(${target} INTERFACE ${libraries})
endfunction()

add_subdirectory(base)
add_subdirectory(setup)
das_group_model_libraries(das_model_setup)

add_subdirectory(keyring)
add_subdirectory(sandbox)

add_subdirectory(operate)
das_group_model_libraries(das_model_operate)
