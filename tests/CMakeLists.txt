find_package(Qt6 6.4 REQUIRED COMPONENTS Test)

# The tests are compiled without optimization and hardening to save build time. The code under test keeps its release flags.
# The prefix SHELL: stops CMake from dropping -U_FORTIFY_SOURCE as a duplicate of the earlier option.
add_compile_options("$<${DAS_HARDENED}:SHELL:-O0 -U_FORTIFY_SOURCE -fno-stack-protector -fno-stack-clash-protection>")

# Each test links most of the program. The gold linker needs a third of the default linker's time for that.
include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=gold DAS_HAS_GOLD)
if(DAS_HAS_GOLD AND NOT DAS_SANITIZE)
    add_link_options(-fuse-ld=gold)
endif()

add_subdirectory(wire)
if(DAS_FUZZ)
    add_subdirectory(fuzz)
endif()

# These headers are precompiled once and shared by all tests. The precompiled header must therefore not be built with a macro that
# some test does not define.
set(DAS_TEST_HEADERS
    <QByteArray> <QDir> <QFile> <QHash> <QJsonArray> <QJsonDocument> <QJsonObject> <QList> <QProcess>
    <QRegularExpression> <QString> <QStringList> <QTemporaryDir> <QTest> <algorithm> <functional> <memory> <optional>)
# The precompiled header is built for the library das_testheaders, and the test programs reuse it. Reuse requires the same
# compiler options, so all targets get -fPIC.
add_compile_options(-fPIC)
add_library(das_testheaders STATIC support/treesnapshot.cpp)
target_include_directories(das_testheaders PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(das_testheaders PUBLIC Qt6::Network Qt6::Test PRIVATE das_options)
target_precompile_headers(das_testheaders PRIVATE ${DAS_TEST_HEADERS})

# Test helpers that do not depend on any part of DAS Setup.
add_library(das_testbase STATIC
    support/faultserver.cpp
    support/networksandbox.cpp
    support/keyringsession.cpp
    support/serverprocess.cpp
    support/stock.cpp
    support/tracedrun.cpp
)
target_link_libraries(das_testbase PUBLIC das_testheaders PRIVATE das_options das_localserver)
target_compile_definitions(das_testbase PRIVATE
    DAS_SOURCE_DIR="${PROJECT_SOURCE_DIR}" DAS_TEST_DIR="${CMAKE_CURRENT_SOURCE_DIR}")

add_library(das_testdatafolder OBJECT support/datafolder.cpp)
target_link_libraries(das_testdatafolder PRIVATE Qt6::Core das_options)
target_compile_definitions(das_testdatafolder PRIVATE DAS_TEST_DATA_HOME="${CMAKE_CURRENT_BINARY_DIR}/data-home")

# Test helpers for documents, product packs and installation folders.
add_library(das_testpacks STATIC
    support/editcase.cpp
    support/editlaws.cpp
    support/hostilevalues.cpp
    support/knownpacks.cpp
    support/logcluster.cpp
    support/overlaypack.cpp
    support/packzip.cpp
    support/randomplans.cpp
    support/samplehomes.cpp
    support/standinpack.cpp
    support/standinreceiver.cpp
    support/valuetable.cpp
)
target_link_libraries(das_testpacks PUBLIC das_model das_testbase PRIVATE Qt6::Xml das_options)

# Test helpers that run the command line.
add_library(das_testcli STATIC
    support/clirun.cpp
    support/fakenodes.cpp
    support/leakhunt.cpp
    support/passwordleakchecker.cpp
    support/programdocs.cpp
    support/screenreader.cpp
)
target_link_libraries(das_testcli PUBLIC das_cli das_testpacks PRIVATE das_options)

# Test helpers that start real or simulated servers.
add_library(das_testservers STATIC
    support/truncatingproxy.cpp
    support/fakenamenode.cpp
    support/mariadbserver.cpp
    support/systemdcontainer.cpp
    support/postgresprocess.cpp
    support/sshcluster.cpp
    support/sshserver.cpp
    support/standinjava.cpp
    support/svnservers.cpp
    support/zookeeperserver.cpp
)
target_link_libraries(das_testservers PUBLIC das_probe das_testcli
                      PRIVATE das_options das_testwire das_wire das_zookeeper)
foreach(library das_testbase das_testpacks das_testcli das_testservers)
    target_precompile_headers(${library} REUSE_FROM das_testheaders)
endforeach()

# This target builds the tests that packaging/test.sh runs.
add_custom_target(das_quick_tests)
# These targets build the tests for the address sanitizer and for the thread sanitizer.
add_custom_target(das_unit_tests)
add_custom_target(das_thread_tests)

add_library(das_english OBJECT support/english.cpp)
target_link_libraries(das_english PRIVATE das_support das_options)

# das_add_test(FOLDER/tst_x [LIBRARY...] [LABELS label...]) builds FOLDER/tst_x.cpp and registers it with CTest.
# Without a LIBRARY argument, the test links everything except the wizard.
function(das_add_test path)
    cmake_parse_arguments(arg "" "" "LABELS" ${ARGN})
    get_filename_component(name ${path} NAME)
    if(NOT arg_UNPARSED_ARGUMENTS)
        set(arg_UNPARSED_ARGUMENTS das_testservers)
    endif()
    qt_generate_moc(${path}.cpp ${name}.moc) # This builds faster than AUTOMOC, which compiles an extra file for each test.
    add_executable(${name} ${path}.cpp ${name}.moc)
    target_include_directories(${name} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
    target_link_libraries(${name} PRIVATE ${arg_UNPARSED_ARGUMENTS} das_testbase das_testdatafolder das_english das_options)
    if("gui" IN_LIST arg_LABELS)
        target_precompile_headers(${name} REUSE_FROM das_guitestsupport)
    else()
        target_precompile_headers(${name} REUSE_FROM das_testheaders)
    endif()
    if("cli" IN_LIST arg_LABELS)
        target_compile_definitions(${name} PRIVATE DAS_SETUP_PROGRAM="$<TARGET_FILE:das-setup>")
        add_dependencies(${name} das-setup)
    endif()
    if(NOT "slow" IN_LIST arg_LABELS)
        add_dependencies(das_quick_tests ${name})
    endif()
    if("unit" IN_LIST arg_LABELS AND NOT "broad" IN_LIST arg_LABELS AND NOT "slow" IN_LIST arg_LABELS)
        add_dependencies(das_unit_tests ${name})
    endif()
    if("threads" IN_LIST arg_LABELS)
        add_dependencies(das_thread_tests ${name})
    endif()
    add_test(NAME ${name} COMMAND ${name})
    if(DAS_SANITIZE OR "slow" IN_LIST arg_LABELS)
        set(seconds 1200)
    else()
        set(seconds 600)
    endif()
    set_tests_properties(${name} PROPERTIES LABELS "${arg_LABELS}" TIMEOUT ${seconds}
                         ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;DBUS_SESSION_BUS_ADDRESS=disabled:;QTEST_FUNCTION_TIMEOUT=${seconds}000")
endfunction()

# Test helpers that operate the window. das_add_gui_test() below is das_add_test() with these helpers and the wizard.
add_library(das_guitestsupport STATIC
    support/simulateduser.cpp
    support/keyboarduser.cpp
    support/windowtexts.cpp
    support/wizarddriver.cpp
)
target_link_libraries(das_guitestsupport PUBLIC das_testcli das_wizard PRIVATE das_options)
set_target_properties(das_guitestsupport PROPERTIES AUTOMOC ON)
target_precompile_headers(das_guitestsupport PRIVATE ${DAS_TEST_HEADERS}
                          <QApplication> <QCheckBox> <QComboBox> <QLabel> <QLineEdit> <QPushButton> <QTableView> support/simulateduser.h)

function(das_add_gui_test path)
    das_add_test(${path} das_guitestsupport ${ARGN})
endfunction()

# CTest does not run this test, because it needs real hosts. The scripts in realcluster/ create the hosts and start it.
das_add_gui_test(realcluster/firsthour LABELS gui slow)
set_tests_properties(firsthour PROPERTIES DISABLED ON)

das_add_gui_test(wizard/tst_changespage LABELS gui threads)
das_add_gui_test(wizard/tst_advancedrows LABELS gui)
das_add_gui_test(wizard/tst_connectionpanel LABELS gui)
das_add_gui_test(wizard/tst_connectionrows LABELS gui)
das_add_gui_test(wizard/tst_connectiontests LABELS gui threads)
das_add_gui_test(wizard/tst_databasespage LABELS gui threads)
das_add_gui_test(wizard/tst_deploymentsyncpage LABELS gui)
das_add_gui_test(wizard/tst_diagramexport LABELS gui)
das_add_gui_test(wizard/tst_eventstorepage LABELS gui)
das_add_gui_test(wizard/tst_fieldhelp LABELS gui)
das_add_gui_test(wizard/tst_form LABELS gui)
das_add_gui_test(wizard/tst_localdeploytarget LABELS gui threads)
das_add_gui_test(wizard/tst_jarbutton LABELS gui)
das_add_gui_test(wizard/tst_languages LABELS gui)
das_add_gui_test(wizard/tst_keyboard LABELS gui)
das_add_gui_test(wizard/tst_look LABELS gui)
das_add_gui_test(wizard/tst_markdown LABELS gui)
das_add_gui_test(wizard/tst_noderanges LABELS gui)
das_add_gui_test(wizard/tst_keypairrows LABELS gui)
das_add_gui_test(wizard/tst_nodespage LABELS gui)
das_add_gui_test(wizard/tst_nodetablemodel LABELS gui)
das_add_gui_test(wizard/tst_pastednodes LABELS gui)
das_add_gui_test(wizard/tst_planrecovery LABELS gui)
das_add_gui_test(wizard/tst_plansession LABELS gui)
das_add_gui_test(wizard/tst_generatedpasswords LABELS gui)
das_add_gui_test(wizard/tst_rememberedpasswords LABELS gui)
das_add_gui_test(wizard/tst_reviewedfiles LABELS gui)
das_add_gui_test(wizard/tst_packchoice LABELS gui threads)
das_add_gui_test(wizard/tst_readcluster LABELS gui threads)
# tst_sshdeploytarget starts programs, which clang 14's thread sanitizer does not support, so it has no "threads" label.
das_add_gui_test(wizard/tst_sshdeploytarget LABELS gui)
das_add_gui_test(wizard/tst_screenreader LABELS gui)
das_add_gui_test(wizard/tst_setupwizard LABELS gui)
das_add_gui_test(wizard/tst_startpage LABELS gui)
das_add_gui_test(wizard/tst_steps LABELS gui)
das_add_gui_test(wizard/tst_testall LABELS gui)
das_add_gui_test(wizard/tst_topologypage LABELS gui)
das_add_gui_test(wizard/tst_typedvalues LABELS gui)
das_add_gui_test(wizard/tst_walkthrough LABELS gui)
das_add_gui_test(wizard/tst_widgets LABELS gui)
das_add_gui_test(wizard/tst_wizardhelp LABELS gui)
das_add_gui_test(wizard/tst_deploypage LABELS gui threads)
das_add_gui_test(wizard/tst_windowleaks LABELS gui)
das_add_test(cli/tst_ansiblecommand das_testcli LABELS cli)
das_add_test(cli/tst_applycommand das_testcli LABELS cli)
das_add_test(cli/tst_bundlecommand das_testcli LABELS cli)
das_add_test(cli/tst_checkcommand das_testcli LABELS cli)
das_add_test(cli/tst_completion das_testcli LABELS cli)
# The label "broad" marks a test that repeats the same work for every product.
das_add_test(cli/tst_adminpassword das_testcli LABELS cli broad)
das_add_test(cli/tst_importedplans das_testcli LABELS cli broad)
das_add_test(cli/tst_everyproduct das_testcli LABELS cli broad)
das_add_test(cli/tst_goldens das_testcli LABELS cli broad)
das_add_test(cli/tst_help das_testcli LABELS cli)
das_add_test(cli/tst_hostileinput das_testcli LABELS cli)
das_add_test(cli/tst_importcommand das_testcli LABELS cli broad)
das_add_test(cli/tst_fullbundle das_testcli LABELS cli)
das_add_test(cli/tst_othersystems das_testbase LABELS unit)
das_add_test(cli/tst_packupdate das_testcli LABELS cli)
das_add_test(cli/tst_program das_plan LABELS cli)
das_add_test(cli/tst_reportcommand das_testcli LABELS cli)
das_add_test(cli/tst_secretsource das_testcli LABELS cli)
das_add_test(cli/tst_skippedlist das_testbase LABELS unit)
das_add_test(cli/tst_keyscommand das_testcli LABELS cli)
das_add_test(cli/tst_snapshots das_testcli LABELS cli)
das_add_test(cli/tst_terminaloutput das_testcli LABELS cli)
das_add_test(cli/tst_statuscommand das_testcli LABELS cli)
das_add_test(cli/tst_verifycommand das_testcli LABELS cli)
das_add_test(model/tst_ansibleexport das_testpacks LABELS unit)
das_add_test(model/tst_applykilled das_testpacks LABELS unit slow)
das_add_test(model/tst_applyplaces das_testpacks LABELS unit)
das_add_test(model/tst_applyfaults das_testpacks LABELS unit slow)
das_add_test(model/tst_applyjournal das_testpacks LABELS unit)
das_add_test(model/tst_applyscript das_testpacks LABELS unit)
das_add_test(model/tst_nodescript das_testpacks LABELS unit)
das_add_test(model/tst_bothwriters das_testpacks LABELS unit)
das_add_test(model/tst_linksinhomes das_testpacks LABELS unit)
das_add_test(model/tst_serveraccount das_testpacks LABELS unit)
das_add_test(model/tst_checkscript das_testpacks Qt6::Network LABELS unit)
das_add_test(model/tst_bundle das_testpacks LABELS unit)
das_add_test(model/tst_clientsteps das_model LABELS unit)
das_add_test(model/tst_clockdifference das_probe LABELS unit)
das_add_test(model/tst_diagnosismarks das_deploy LABELS unit)
das_add_test(model/tst_clusterverdict das_testpacks LABELS unit)
das_add_test(model/tst_diagnosis das_testpacks LABELS unit)
das_add_test(model/tst_computechanges das_testpacks LABELS unit)
das_add_test(model/tst_documents das_validate LABELS unit)
das_add_test(model/tst_documentlaws das_testpacks LABELS unit broad)
das_add_test(model/tst_editcases das_testpacks LABELS unit)
das_add_test(model/tst_fileio das_support LABELS unit)
das_add_test(model/tst_fullpack das_testpacks LABELS unit)
das_add_test(model/tst_hadooprpc das_probe LABELS unit)
das_add_test(model/tst_hbaseznodes das_probe LABELS unit)
das_add_test(model/tst_hostsprobe das_probe LABELS unit threads)
das_add_test(model/tst_keystore das_pack LABELS unit)
das_add_test(model/tst_knownerrors das_testpacks LABELS unit)
das_add_test(model/tst_databasetypes das_testpacks LABELS unit)
das_add_test(model/tst_changinghomes das_testpacks LABELS unit)
das_add_test(model/tst_unusualhomes das_testpacks LABELS unit broad)
das_add_test(model/tst_plansreadback das_testpacks LABELS unit broad)
das_add_test(model/tst_hostiledocuments das_profile LABELS unit)
das_add_test(model/tst_hostilevalues das_testpacks LABELS unit slow)
das_add_test(model/tst_importhomes das_testpacks LABELS unit)
das_add_test(model/tst_peercomparison das_testpacks LABELS unit)
das_add_test(model/tst_publicname das_testpacks LABELS unit)
das_add_test(model/tst_purging das_testpacks LABELS unit)
das_add_test(model/tst_jars das_testpacks LABELS unit)
das_add_test(model/tst_facts das_validate LABELS unit)
das_add_test(model/tst_words das_testbase LABELS unit)
das_add_test(model/tst_layering das_testbase LABELS unit)
das_add_test(model/tst_linediff das_change LABELS unit)
das_add_test(model/tst_logreader das_testpacks LABELS unit)
das_add_test(model/tst_mysqlparsers das_probe LABELS unit)
das_add_test(model/tst_mysqlverdicts das_probe LABELS unit)
das_add_test(model/tst_oneline das_support LABELS unit)
das_add_test(model/tst_nodelog das_testpacks LABELS unit)
das_add_test(model/tst_packproduct das_testpacks LABELS unit)
das_add_test(model/tst_packrules das_testpacks LABELS unit)
das_add_test(model/tst_packsource das_testpacks LABELS unit)
das_add_test(model/tst_planjson das_plan LABELS unit)
das_add_test(model/tst_planshapes das_plan LABELS unit)
das_add_test(model/tst_ports das_testcli LABELS unit broad)
das_add_test(model/tst_proberunner das_probe LABELS unit threads)
das_add_test(model/tst_probesocket das_probe LABELS unit threads)
das_add_test(model/tst_probestate das_probe LABELS unit)
das_add_test(model/tst_productvalues das_testpacks LABELS unit broad)
das_add_test(model/tst_profiles das_profile LABELS unit)
das_add_test(model/tst_keyringkeys das_keyring LABELS unit)
das_add_test(model/tst_schedule das_deploy LABELS unit)
das_add_test(model/tst_nodehistory das_cluster LABELS unit)
das_add_test(model/tst_testevent das_testcli LABELS unit)
das_add_test(cli/tst_deploycommand das_testservers LABELS cli server)
das_add_test(model/tst_runfolder das_remote LABELS unit)
das_add_test(model/tst_sshprocess das_remote LABELS unit)
das_add_test(model/tst_sshsettings das_remote LABELS unit)
das_add_test(model/tst_rules das_validate LABELS unit)
das_add_test(model/tst_samplepackzip das_testpacks LABELS unit)
das_add_test(model/tst_sampleplan das_plan LABELS unit)
das_add_test(model/tst_securevault das_testpacks LABELS unit broad)
das_add_test(model/tst_shellquote das_support LABELS unit)
das_add_test(model/tst_sourcetext das_document LABELS unit)
das_add_test(model/tst_sparksettings das_testpacks LABELS unit)
das_add_test(model/tst_startline das_profile LABELS unit)
das_add_test(model/tst_svnhandshake das_probe LABELS unit threads)
das_add_test(model/tst_topologylayout das_topology LABELS unit)
das_add_test(model/tst_topologysvg das_topology LABELS unit)
das_add_test(model/tst_translations das_testpacks LABELS unit)
list(JOIN DAS_MODEL_FOLDERS " " folders)
target_compile_definitions(tst_layering PRIVATE DAS_MODEL_FOLDERS="${folders}")
target_link_libraries(tst_translations PRIVATE Qt6::Xml)
das_add_test(model/tst_restore das_testpacks LABELS unit)
das_add_test(model/tst_unpack das_export LABELS unit)
das_add_test(model/tst_withouthbase das_testpacks LABELS unit)
das_add_test(model/tst_xmlpath das_document LABELS unit)
das_add_test(model/tst_zipwriter das_testpacks LABELS unit)
das_add_test(model/tst_zookeeperhandshake das_probe LABELS unit threads)
das_add_test(servers/tst_ansible das_testservers LABELS server slow)
das_add_test(servers/tst_clusterlifecycle das_testservers LABELS server slow)
das_add_test(servers/tst_databasesscript das_testservers LABELS server)
das_add_test(servers/tst_deployment das_testservers LABELS cli server slow)
das_add_test(servers/tst_firstcommit das_testservers LABELS cli server slow)
das_add_test(servers/tst_nodecheckrun das_testservers LABELS server slow)
das_add_test(servers/tst_keyring das_keyring LABELS server)
das_add_test(servers/tst_passwordleaks das_testservers LABELS server cli slow)
das_add_test(servers/tst_keyringpasswords das_keyring LABELS server cli)
das_add_test(servers/tst_hbaseprobe das_testservers LABELS server)
das_add_test(servers/tst_hdfsprobe das_testservers LABELS server)
das_add_test(servers/tst_mysqlprobe das_testservers LABELS server)
das_add_test(servers/tst_createtables das_testservers LABELS server)
das_add_test(servers/tst_databasewrites das_testservers LABELS server)
das_add_test(servers/tst_databaseswindow das_guitestsupport das_testservers LABELS gui server)
das_add_test(servers/tst_mysqlsession das_probe LABELS server threads)
das_add_test(servers/tst_postgresprobe das_testservers LABELS server)
das_add_test(servers/tst_probecommand das_testservers LABELS server)
das_add_test(servers/tst_probefaults das_probe LABELS server threads)
das_add_test(servers/tst_sshsession das_testservers LABELS server)
das_add_test(servers/tst_remoteimport das_guitestsupport das_testservers LABELS gui server slow)
das_add_test(servers/tst_rollingupdate das_testservers LABELS server slow)
das_add_test(servers/tst_sandbox das_testcli LABELS cli server)
das_add_test(servers/tst_sandboxwindow das_guitestsupport LABELS gui server)
das_add_test(servers/tst_eventports das_testservers LABELS server slow)
das_add_test(servers/tst_service das_testservers LABELS server slow)
das_add_test(servers/tst_clusterpage das_guitestsupport das_testservers LABELS gui server)
das_add_test(servers/tst_windowdeployment das_guitestsupport das_testservers LABELS gui server slow)
das_add_test(servers/tst_svnprobe das_testservers LABELS server)
das_add_test(servers/tst_zookeeperprobe das_testservers LABELS server)

set_source_files_properties(support/programdocs.cpp PROPERTIES COMPILE_DEFINITIONS DAS_DOCS_DIR="${DAS_DOCS_DIR}")
foreach(test tst_completion tst_help tst_wizardhelp)
    add_dependencies(${test} das_docs)
endforeach()
target_compile_definitions(tst_wizardhelp PRIVATE DAS_SETUP_WIZARD_PROGRAM="$<TARGET_FILE:das-setup-wizard>")
add_dependencies(tst_wizardhelp das-setup-wizard)
target_link_libraries(tst_ansibleexport PRIVATE yaml-cpp)
target_sources(tst_applykilled PRIVATE support/faultpoints.cpp)
target_link_libraries(tst_keyring PRIVATE Qt6::DBus)
target_link_libraries(tst_keyringpasswords PRIVATE Qt6::DBus)
target_compile_definitions(tst_screenreader PRIVATE DAS_WIZARD_PROGRAM="$<TARGET_FILE:das-setup-wizard>")
add_dependencies(tst_screenreader das-setup-wizard)
# tst_testall has to operate the window while database connection tests are still in progress. It runs alone, so that other tests
# cannot delay it until those connections time out.
set_tests_properties(tst_testall PROPERTIES RUN_SERIAL ON)
# tst_remoteimport searches this computer for running servers. It runs alone, so that it cannot find a server that another test
# has started.
set_tests_properties(tst_remoteimport PROPERTIES RUN_SERIAL ON)
