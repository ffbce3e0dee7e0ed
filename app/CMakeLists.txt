# The commands are built as libraries, so that tests can call runCli() without starting a process.
add_library(das_cli_setup STATIC
    cli/frame/acceptrisks.cpp
    cli/frame/cli.cpp
    cli/frame/commandcontext.cpp
    cli/frame/commonoptions.cpp
    cli/frame/help.cpp
    cli/frame/interruption.cpp
    cli/frame/terminal.cpp
    cli/frame/waitreporter.cpp
    cli/setup/bundlecommand.cpp
    cli/setup/checkcommand.cpp
    cli/setup/commands.cpp
    cli/setup/databasescommand.cpp
    cli/setup/deploycommand.cpp
    cli/setup/diagramcommand.cpp
    cli/setup/diffcommand.cpp
    cli/setup/explaincommand.cpp
    cli/setup/fetchjars.cpp
    cli/setup/keyscommand.cpp
    cli/setup/printreadiness.cpp
    cli/setup/productscommand.cpp
    cli/setup/rundeployment.cpp
    cli/setup/samplecommand.cpp
    cli/setup/sandboxcommand.cpp
    cli/setup/secretsource.cpp
    cli/setup/testcommand.cpp
    cli/setup/undocommand.cpp
)
target_include_directories(das_cli_setup PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(das_cli_setup PUBLIC das_model_setup das_sandbox das_keyring PRIVATE das_options CLI11::CLI11)
target_compile_definitions(das_cli_setup PRIVATE DAS_SETUP_VERSION="${PROJECT_VERSION}")
target_precompile_headers(das_cli_setup REUSE_FROM das_support)
# CLI11 reports a wrong command line with an exception, which this file catches.
set_source_files_properties(cli/frame/cli.cpp PROPERTIES COMPILE_OPTIONS -fexceptions SKIP_PRECOMPILE_HEADERS ON)

add_library(das_cli_operate STATIC
    cli/operate/commands.cpp
    cli/operate/explanations.cpp
    cli/operate/importcommand.cpp
    cli/operate/runonhosts.cpp
    cli/operate/servercommands.cpp
    cli/operate/signin.cpp
    cli/operate/sshways.cpp
    cli/operate/statuscommand.cpp
    cli/operate/statusreport.cpp
)
target_link_libraries(das_cli_operate PUBLIC das_cli_setup das_model_operate PRIVATE das_options das_resources)
target_precompile_headers(das_cli_operate REUSE_FROM das_support)

add_subdirectory(docs)

add_executable(das-setup climain.cpp)
target_link_libraries(das-setup PRIVATE das_cli_operate das_options)
target_precompile_headers(das-setup REUSE_FROM das_support)

add_executable(das-setup-wizard main.cpp wizardcommand.cpp)
target_include_directories(das-setup-wizard PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(das-setup-wizard PRIVATE das_wizard_operate das_options)
target_compile_definitions(das-setup-wizard PRIVATE DAS_SETUP_VERSION="${PROJECT_VERSION}")
target_precompile_headers(das-setup-wizard REUSE_FROM das_support)

install(TARGETS das-setup RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT das-setup)
install(TARGETS das-setup-wizard RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT das-setup-wizard)
