# The target "bench" prints the time and memory that the programs need. It is not a test; use it with the release preset.
# To compare two builds, run bench.py directly.
add_custom_target(bench
    COMMAND ${CMAKE_COMMAND} -E env PYTHONDONTWRITEBYTECODE=1 python3 ${CMAKE_CURRENT_SOURCE_DIR}/bench.py $<TARGET_FILE:das-setup>
            --driver $<TARGET_FILE:das_window_driver>
    DEPENDS das-setup das-setup-wizard das_window_driver USES_TERMINAL VERBATIM)

find_package(Qt6 REQUIRED COMPONENTS Test)
add_library(das_window_driver MODULE EXCLUDE_FROM_ALL windowdriver.cpp)
target_link_libraries(das_window_driver PRIVATE Qt6::Widgets Qt6::Test das_options)
