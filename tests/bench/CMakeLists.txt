# The target "bench" prints the time and memory that the programs need. It is not a test; use it with the release preset.
# To compare two builds, run bench.py directly.
add_custom_target(bench
    COMMAND ${CMAKE_COMMAND} -E env PYTHONDONTWRITEBYTECODE=1 python3 ${CMAKE_CURRENT_SOURCE_DIR}/bench.py $<TARGET_FILE:das-setup>
            --typing $<TARGET_FILE:das_typing>
    DEPENDS das-setup das-setup-wizard das_typing USES_TERMINAL VERBATIM)

add_executable(das_typing EXCLUDE_FROM_ALL typing.cpp)
target_link_libraries(das_typing PRIVATE das_wizard_operate das_options)
set_target_properties(das_typing PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests) # The helper programs are found relative to this folder.
