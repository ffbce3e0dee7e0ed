# The target das_docs writes the man pages and shell completions of both programs into DAS_DOCS_DIR.

# The generator needs only the names of the wizard's pages, so it does not link the wizard and Qt Widgets.
add_executable(generate-docs
    completions.cpp
    main.cpp
    manpage.cpp
    ../wizardcommand.cpp
    ${PROJECT_SOURCE_DIR}/wizard/frame/steps/stepnames.cpp
)
target_include_directories(generate-docs PRIVATE ${PROJECT_SOURCE_DIR}/wizard)
target_link_libraries(generate-docs PRIVATE das_cli_operate das_options)
target_precompile_headers(generate-docs REUSE_FROM das_support)

set(templates completion.bash.in completion.fish.in completion.zsh.in)
set(documents)
foreach(program das-setup das-setup-wizard)
    list(APPEND templates ${program}.1.in)
    list(APPEND documents ${program}.1 ${program} _${program} ${program}.fish)
endforeach()
list(TRANSFORM templates PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/templates/)
list(TRANSFORM documents PREPEND ${DAS_DOCS_DIR}/)

add_custom_command(OUTPUT ${documents}
    COMMAND ${CMAKE_COMMAND} -E make_directory ${DAS_DOCS_DIR}
    COMMAND generate-docs ${CMAKE_CURRENT_SOURCE_DIR}/templates ${DAS_DOCS_DIR}
    DEPENDS generate-docs ${templates}
    COMMENT "Generating the man pages and shell completions"
    VERBATIM)
add_custom_target(das_docs ALL DEPENDS ${documents})
