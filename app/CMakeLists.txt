# The commands are built as a library, so that tests can call runCli() without starting a process.
add_library(das_cli STATIC
    cli/acceptrisks.cpp
    cli/bundlecommand.cpp
    cli/checkcommand.cpp
    cli/cli.cpp
    cli/commandcontext.cpp
    cli/databasescommand.cpp
    cli/diagramcommand.cpp
    cli/diffcommand.cpp
    cli/explaincommand.cpp
    cli/explanations.cpp
    cli/fetchjars.cpp
    cli/help.cpp
    cli/importcommand.cpp
    cli/interruption.cpp
    cli/keyscommand.cpp
    cli/printreadiness.cpp
    cli/productscommand.cpp
    cli/deploycommand.cpp
    cli/rundeployment.cpp
    cli/samplecommand.cpp
    cli/servercommands.cpp
    cli/sandboxcommand.cpp
    cli/secretsource.cpp
    cli/statusevent.cpp
    cli/signin.cpp
    cli/statuscommand.cpp
    cli/statusreport.cpp
    cli/terminal.cpp
    cli/testcommand.cpp
    cli/timeoutoption.cpp
    cli/undocommand.cpp
    cli/waitreporter.cpp
)
target_include_directories(das_cli PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(das_cli PUBLIC das_model das_sandbox das_keyring PRIVATE das_options das_resources CLI11::CLI11)
target_compile_definitions(das_cli PRIVATE DAS_SETUP_VERSION="${PROJECT_VERSION}")
target_precompile_headers(das_cli REUSE_FROM das_support)

add_subdirectory(docs)

add_executable(das-setup climain.cpp)
target_link_libraries(das-setup PRIVATE das_cli das_options)
target_precompile_headers(das-setup REUSE_FROM das_support)

add_executable(das-setup-wizard main.cpp wizardcommand.cpp)
target_include_directories(das-setup-wizard PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(das-setup-wizard PRIVATE das_wizard das_options)
target_compile_definitions(das-setup-wizard PRIVATE DAS_SETUP_VERSION="${PROJECT_VERSION}")
target_precompile_headers(das-setup-wizard REUSE_FROM das_support)

install(TARGETS das-setup RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT das-setup)
install(TARGETS das-setup-wizard RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT das-setup-wizard)
