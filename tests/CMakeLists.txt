find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
# Qt defines the paths of the checkout for QFINDTESTDATA(), which no test uses. They would keep ccache from sharing objects between checkouts.
get_target_property(definitions Qt6::Test INTERFACE_COMPILE_DEFINITIONS)
list(FILTER definitions EXCLUDE REGEX "^QT_TESTCASE_")
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS "${definitions}")

# The tests are compiled without optimization and hardening to save build time. The code under test keeps its release flags.
# The prefix SHELL: stops CMake from dropping -U_FORTIFY_SOURCE as a duplicate of the earlier option.
add_compile_options("$<${DAS_HARDENED}:SHELL:-O0 -U_FORTIFY_SOURCE -fno-stack-protector -fno-stack-clash-protection>")

# Each test program links most of DAS Setup. The gold linker needs a third of the default linker's time for that.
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
set(DAS_TEST_HEADERS ${DAS_COMMON_HEADERS}
    <QDir> <QJsonArray> <QJsonDocument> <QJsonObject> <QProcess> <QRegularExpression> <QTemporaryDir> <QTest>)
# The precompiled header is built for the library das_testheaders, and the test programs reuse it.
add_library(das_testheaders STATIC support/treesnapshot.cpp)
target_include_directories(das_testheaders PUBLIC ${CMAKE_CURRENT_SOURCE_DIR} PRIVATE ${PROJECT_SOURCE_DIR}/model)
target_link_libraries(das_testheaders PUBLIC Qt6::Network Qt6::Test PRIVATE das_options)
target_precompile_headers(das_testheaders PRIVATE ${DAS_TEST_HEADERS})

# Test helpers that do not depend on any part of DAS Setup.
add_library(das_testbase STATIC
    support/faultserver.cpp
    support/networksandbox.cpp
    support/keyringsession.cpp
    support/programs.cpp
    support/serverprocess.cpp
    support/stock.cpp
    support/tracedrun.cpp
)
target_link_libraries(das_testbase PUBLIC das_testheaders PRIVATE das_options das_localserver)
target_compile_definitions(das_testbase PRIVATE
    DAS_SOURCE_DIR="${PROJECT_SOURCE_DIR}" DAS_TEST_DIR="${CMAKE_CURRENT_SOURCE_DIR}"
    DAS_SETUP_PROGRAM="$<TARGET_FILE:das-setup>" DAS_SETUP_WIZARD_PROGRAM="$<TARGET_FILE:das-setup-wizard>")

# Test helpers for documents, product packs and installation folders.
add_library(das_testpacks STATIC
    support/editcase.cpp
    support/editlaws.cpp
    support/hostilevalues.cpp
    support/knownpacks.cpp
    support/packzip.cpp
    support/planmistakes.cpp
    support/randomplans.cpp
    support/samplehomes.cpp
    support/samplekeystores.cpp
    support/standinpack.cpp
    support/valuetable.cpp
)
target_link_libraries(das_testpacks PUBLIC das_model_setup das_testbase PRIVATE Qt6::Xml das_options)

# Test helpers that run the command line.
add_library(das_testcli STATIC
    support/clirun.cpp
    support/leakhunt.cpp
    support/programdocs.cpp
    support/screenreader.cpp
)
target_link_libraries(das_testcli PUBLIC das_cli_setup das_testpacks PRIVATE das_options)
set_source_files_properties(support/programdocs.cpp PROPERTIES COMPILE_DEFINITIONS DAS_DOCS_DIR="${DAS_DOCS_DIR}")

# Test helpers that start real or simulated servers.
add_library(das_testservers STATIC
    support/truncatingproxy.cpp
    support/fakenamenode.cpp
    support/mariadbserver.cpp
    support/postgresprocess.cpp
    support/standinjava.cpp
    support/svnservers.cpp
    support/zookeeperserver.cpp
)
target_link_libraries(das_testservers PUBLIC das_testcli
                      PRIVATE das_options das_testwire das_wire das_zookeeper)

# Test helpers for operate/: hosts, logs and running nodes.
add_library(das_testoperate STATIC
    support/fakenodes.cpp
    support/logcluster.cpp
    support/passwordleakchecker.cpp
    support/receiverpair.cpp
    support/sshcluster.cpp
    support/sshserver.cpp
    support/standinreceiver.cpp
    support/systemdcontainer.cpp
)
target_link_libraries(das_testoperate PUBLIC das_cli_operate das_testservers PRIVATE das_options)

# The main() function of all test programs.
add_library(das_testmain STATIC support/testmain.cpp)
target_link_libraries(das_testmain PUBLIC das_testheaders PRIVATE das_testbase das_cli_setup das_options)
target_compile_definitions(das_testmain PRIVATE DAS_TEST_HOMES="${CMAKE_CURRENT_BINARY_DIR}/homes")

foreach(library das_testbase das_testpacks das_testcli das_testservers das_testoperate das_testmain)
    target_precompile_headers(${library} REUSE_FROM das_testheaders)
endforeach()

# Test helpers that operate the window.
add_library(das_guitestsupport STATIC
    support/simulateduser.cpp
    support/keyboarduser.cpp
    support/windowtexts.cpp
    support/wizarddriver.cpp
)
target_link_libraries(das_guitestsupport PUBLIC das_testcli das_wizard_setup PRIVATE das_options)
qt_generate_moc(support/wizarddriver.h moc_wizarddriver.cpp)
target_sources(das_guitestsupport PRIVATE moc_wizarddriver.cpp)
target_precompile_headers(das_guitestsupport PRIVATE ${DAS_TEST_HEADERS}
                          <QApplication> <QCheckBox> <QComboBox> <QLabel> <QLineEdit> <QPushButton> <QTableView> <support/simulateduser.h>)

# das_list_libraries(TARGET VARIABLE) sets VARIABLE to the libraries of this project that TARGET links, directly or indirectly.
function(das_list_libraries target variable)
    set(pending ${target})
    set(found "")
    while(pending)
        list(POP_FRONT pending next)
        get_property(private TARGET ${next} PROPERTY LINK_LIBRARIES)
        get_property(public TARGET ${next} PROPERTY INTERFACE_LINK_LIBRARIES)
        foreach(library IN LISTS private public)
            if(library MATCHES "^das_" AND TARGET "${library}" AND NOT library IN_LIST found)
                list(APPEND found ${library})
                list(APPEND pending ${library})
            endif()
        endforeach()
    endwhile()
    set(${variable} ${found} PARENT_SCOPE)
endfunction()

get_property(model_folders GLOBAL PROPERTY DAS_MODEL_FOLDERS)

# das_add_test_program(PROGRAM LIBRARY...) defines a program for many tests. support/testmain.h explains how it runs one of them.
# The program's property DAS_OPERATE_LIBRARIES lists the libraries of model/operate/ that it links. Each other library of operate/
# links those.
function(das_add_test_program program)
    add_executable(${program})
    target_include_directories(${program} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
    target_link_libraries(${program} PRIVATE das_testmain ${ARGN} das_options)

    das_list_libraries(${program} libraries)
    set(archives "")
    set(operate_libraries "")
    foreach(folder IN LISTS model_folders)
        cmake_path(GET folder FILENAME name)
        if(das_${name} IN_LIST libraries)
            string(APPEND archives ",$<TARGET_FILE:das_${name}>")
            if(folder MATCHES "^operate/")
                list(APPEND operate_libraries das_${name})
            endif()
        endif()
    endforeach()
    set_target_properties(${program} PROPERTIES DAS_OPERATE_LIBRARIES "${operate_libraries}" UNITY_BUILD_BATCH_SIZE 52)
    # The linker keeps the first copy of each inline function that it meets. The copies in the tests are unoptimized, and would make
    # the model run at about half its speed. The model's libraries therefore come before the object files of the tests.
    target_link_options(${program} PRIVATE "LINKER:--whole-archive${archives},--no-whole-archive")

    if(das_cli_operate IN_LIST libraries)
        target_sources(${program} PRIVATE support/allcommands.cpp)
    else()
        target_sources(${program} PRIVATE support/setupcommands.cpp)
    endif()
    if("das_guitestsupport" IN_LIST ARGN)
        target_precompile_headers(${program} REUSE_FROM das_guitestsupport)
        if(das_testoperate IN_LIST libraries)
            target_sources(${program} PRIVATE support/wholewindow.cpp)
            target_link_libraries(${program} PRIVATE das_wizard_operate)
        else()
            target_sources(${program} PRIVATE support/setupwindow.cpp)
        endif()
    else()
        target_precompile_headers(${program} REUSE_FROM das_testheaders)
    endif()
endfunction()

# das_add_ctest(NAME PROGRAM ARGUMENTS LABELS [VARIABLE=VALUE...]) registers the CTest test NAME. ARGUMENTS begins with the test.
# RESOURCE_LOCK keeps CTest from running tst_x and tst_x_exhaustive at the same time, because both use the same home folder.
function(das_add_ctest name program arguments labels)
    list(GET arguments 0 test)
    # The limit only ends a test that hangs. A busy computer must not reach it.
    set(seconds 3600)
    if("long" IN_LIST labels)
        set(seconds 14400)
    endif()
    set(environment DAS_SETUP_OWN_NETWORK=1 QTEST_FUNCTION_TIMEOUT=${seconds}000 ${ARGN})
    add_test(NAME ${name} COMMAND ${program} ${arguments})
    set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT ${seconds} ENVIRONMENT "${environment}" RESOURCE_LOCK ${test})
endfunction()

# das_add_test(PROGRAM FOLDER/tst_x [EXHAUSTIVE] [LABEL...] [QUICK FUNCTION[:ROW]]) adds FOLDER/tst_x.cpp to PROGRAM, and defines a CTest test and a target
# with the name tst_x. EXHAUSTIVE adds the slow test tst_x_exhaustive; see support/exhaustive.h. The names of the folders are labels too.
# README.md explains the other labels. QUICK gives tst_x the label "variants", and adds the test tst_x_quick with only that function.
function(das_add_test program path)
    cmake_parse_arguments(arg EXHAUSTIVE QUICK "" ${ARGN})
    get_filename_component(name ${path} NAME)
    qt_generate_moc(${path}.cpp ${name}.moc) # This builds faster than AUTOMOC, which compiles an extra file.
    target_sources(${program} PRIVATE ${path}.cpp ${name}.moc)
    add_custom_target(${name})
    add_dependencies(${name} ${program})

    get_target_property(operate_libraries ${program} DAS_OPERATE_LIBRARIES)
    if(path MATCHES "^(base|setup)/" AND operate_libraries)
        message(SEND_ERROR "${path} must be linked without operate/, but ${program} links ${operate_libraries}.")
    endif()

    cmake_path(GET path PARENT_PATH folder)
    string(REPLACE "/" ";" labels ${folder})
    if(arg_QUICK)
        das_add_ctest(${name}_quick ${program} "${name};${arg_QUICK}" "${labels}")
        list(APPEND labels variants)
    endif()
    list(APPEND labels ${arg_UNPARSED_ARGUMENTS})
    das_add_ctest(${name} ${program} ${name} "${labels}")
    if(arg_EXHAUSTIVE)
        das_add_ctest(${name}_exhaustive ${program} ${name} "slow;long" DAS_SETUP_EXHAUSTIVE=1)
    endif()
endfunction()

das_add_test_program(model_tests das_testcli Qt6::Xml)
# tst_layering gets the folders of model/ in their order, each with the libraries that it links, as in "base/plan:das_support,das_options".
set(layers "")
foreach(folder IN LISTS model_folders ITEMS sandbox keyring)
    cmake_path(GET folder FILENAME name)
    get_target_property(libraries das_${name} LINK_LIBRARIES)
    list(FILTER libraries INCLUDE REGEX "^das_")
    list(JOIN libraries "," libraries)
    string(APPEND layers " ${folder}:${libraries}")
endforeach()
target_compile_definitions(model_tests PRIVATE DAS_MODEL_LAYERS="${layers}")
das_add_test(model_tests base/tst_editcases)
das_add_test(model_tests base/tst_fileio)
das_add_test(model_tests base/tst_keystore)
das_add_test(model_tests base/tst_oneline)
das_add_test(model_tests base/tst_packproduct)
das_add_test(model_tests base/tst_packsource)
das_add_test(model_tests base/tst_planjson)
das_add_test(model_tests base/tst_planshapes)
das_add_test(model_tests base/tst_profiles)
das_add_test(model_tests base/tst_recentresults)
das_add_test(model_tests base/tst_sampleplan)
das_add_test(model_tests base/tst_senturls)
das_add_test(model_tests base/tst_shellquote)
das_add_test(model_tests base/tst_sourcetext)
das_add_test(model_tests base/tst_startline)
das_add_test(model_tests base/tst_xmlpath)
das_add_test(model_tests project/tst_documents)
das_add_test(model_tests project/tst_facts)
das_add_test(model_tests project/tst_layering)
das_add_test(model_tests project/tst_translations)
das_add_test(model_tests setup/model/tst_bundle)
das_add_test(model_tests setup/model/tst_bundleserver EXHAUSTIVE QUICK check_names_what_the_host_lacks)
das_add_test(model_tests setup/model/tst_changinghomes)
das_add_test(model_tests setup/model/tst_senttables)
das_add_test(model_tests setup/model/tst_clientsteps)
das_add_test(model_tests setup/model/tst_clockdifference)
das_add_test(model_tests setup/model/tst_computechanges)
das_add_test(model_tests setup/model/tst_databasetypes)
das_add_test(model_tests setup/model/tst_datasourcefailover)
das_add_test(model_tests setup/model/tst_deviations)
das_add_test(model_tests setup/model/tst_differences)
das_add_test(model_tests setup/model/tst_hadooprpc)
das_add_test(model_tests setup/model/tst_hbaseznodes)
das_add_test(model_tests setup/model/tst_hostsprobe threads)
das_add_test(model_tests setup/model/tst_innodb)
das_add_test(model_tests setup/model/tst_installscript EXHAUSTIVE)
das_add_test(model_tests setup/model/tst_jars)
das_add_test(model_tests setup/model/tst_keyringkeys)
das_add_test(model_tests setup/model/tst_linediff)
das_add_test(model_tests setup/model/tst_mysqlparsers)
das_add_test(model_tests setup/model/tst_mysqlverdicts)
das_add_test(model_tests setup/model/tst_nodeagreement)
das_add_test(model_tests setup/model/tst_packinspection)
das_add_test(model_tests setup/model/tst_packrules)
das_add_test(model_tests setup/model/tst_ports EXHAUSTIVE broad QUICK several_port_errors_are_all_reported_and_fixed)
das_add_test(model_tests setup/model/tst_proberunner threads)
das_add_test(model_tests setup/model/tst_probesocket threads)
das_add_test(model_tests setup/model/tst_probestate)
das_add_test(model_tests setup/model/tst_processcalls)
das_add_test(model_tests setup/model/tst_productvalues broad
             QUICK "configured_files_contain_the_expected_values:sample, fully-distributed, HBase")
das_add_test(model_tests setup/model/tst_publicname)
das_add_test(model_tests setup/model/tst_nodesettings)
das_add_test(model_tests setup/model/tst_purging)
das_add_test(model_tests setup/model/tst_readiness)
das_add_test(model_tests setup/model/tst_rules)
das_add_test(model_tests setup/model/tst_runbook)
das_add_test(model_tests setup/model/tst_samplepackzip)
das_add_test(model_tests setup/model/tst_scripttext)
das_add_test(model_tests setup/model/tst_sparksettings)
das_add_test(model_tests setup/model/tst_nodeinstructions)
das_add_test(model_tests setup/model/tst_svnhandshake threads)
das_add_test(model_tests setup/model/tst_topologylayout)
das_add_test(model_tests setup/model/tst_topologysvg)
das_add_test(model_tests setup/model/tst_unpack)
das_add_test(model_tests setup/model/tst_withouthbase)
das_add_test(model_tests setup/model/tst_zipwriter)
das_add_test(model_tests setup/model/tst_zookeeperhandshake threads)

das_add_test_program(cli_tests das_testservers Qt6::DBus)
add_dependencies(cli_tests das-setup)
das_add_test(cli_tests project/tst_program)
das_add_test(cli_tests project/tst_readmecommands)
das_add_test(cli_tests setup/cli/tst_adminpassword EXHAUSTIVE)
das_add_test(cli_tests setup/cli/tst_bundlecommand)
das_add_test(cli_tests setup/cli/tst_checkcommand)
das_add_test(cli_tests setup/cli/tst_everyproduct EXHAUSTIVE)
das_add_test(cli_tests setup/cli/tst_goldens broad QUICK "outputs_match_the_golden_files:sample, wso2das-3.0.0, fully-distributed")
das_add_test(cli_tests setup/cli/tst_guides)
das_add_test(cli_tests setup/cli/tst_keyscommand EXHAUSTIVE QUICK new_keystore_has_all_host_names_and_a_saved_password)
das_add_test(cli_tests setup/cli/tst_laterbundles)
das_add_test(cli_tests setup/cli/tst_localdeployment QUICK restore_recovers_file_contents_permissions_and_timestamps)
das_add_test(cli_tests setup/cli/tst_onehost)
das_add_test(cli_tests setup/cli/tst_safedefaults QUICK first_bundles_get_a_key_and_passwords_and_close_the_servers)
das_add_test(cli_tests setup/cli/tst_hadoopfiles)
das_add_test(cli_tests setup/cli/tst_sentfiles QUICK plan_and_passwords_open_in_utf16)
das_add_test(cli_tests setup/cli/tst_secondcluster)
das_add_test(cli_tests setup/cli/tst_secretsource)
das_add_test(cli_tests setup/cli/tst_securevault QUICK folders_can_be_changed_after_ciphertool)
das_add_test(cli_tests setup/cli/tst_namedsettings QUICK zip_names_each_setting_and_asks_about_purging)
das_add_test(cli_tests setup/cli/tst_usedserver)
das_add_test(cli_tests setup/cli/tst_copiedpeer)
das_add_test(cli_tests setup/cli/tst_network)
das_add_test(cli_tests setup/servers/tst_createtables)
das_add_test(cli_tests setup/servers/tst_databasesscript)
das_add_test(cli_tests setup/servers/tst_hbaseprobe)
das_add_test(cli_tests setup/servers/tst_hdfsprobe)
das_add_test(cli_tests setup/servers/tst_keyring)
das_add_test(cli_tests setup/servers/tst_keyringpasswords)
das_add_test(cli_tests setup/servers/tst_mysqlprobe)
das_add_test(cli_tests setup/servers/tst_mysqlsession threads)
das_add_test(cli_tests setup/servers/tst_databasecopy variants)
das_add_test(cli_tests setup/servers/tst_postgresprobe long QUICK healthy_server_passes)
das_add_test(cli_tests setup/servers/tst_probecommand QUICK running_servers_pass)
das_add_test(cli_tests setup/servers/tst_probefaults threads)
das_add_test(cli_tests setup/servers/tst_sandbox long QUICK sandbox_plan_passes_the_connection_tests_and_deploys)
das_add_test(cli_tests setup/servers/tst_svnprobe)
das_add_test(cli_tests setup/servers/tst_zookeeperprobe)

das_add_test_program(wizard_tests das_guitestsupport das_testservers)
add_dependencies(wizard_tests das-setup)
das_add_test(wizard_tests setup/servers/tst_automatictests)
das_add_test(wizard_tests setup/servers/tst_databaseswindow)
das_add_test(wizard_tests setup/servers/tst_foundvalues)
das_add_test(wizard_tests setup/wizard/tst_advancedrows)
das_add_test(wizard_tests setup/wizard/tst_bothguides)
das_add_test(wizard_tests setup/wizard/tst_changespage threads)
das_add_test(wizard_tests setup/wizard/tst_checklist)
das_add_test(wizard_tests setup/wizard/tst_clickcount variants)
das_add_test(wizard_tests setup/wizard/tst_clustercopy)
das_add_test(wizard_tests setup/wizard/tst_connectionpanel)
das_add_test(wizard_tests setup/wizard/tst_connectionrows)
das_add_test(wizard_tests setup/wizard/tst_connectiontests threads)
das_add_test(wizard_tests setup/wizard/tst_databasespage threads)
das_add_test(wizard_tests setup/wizard/tst_deploymentsyncpage)
das_add_test(wizard_tests setup/wizard/tst_deploypage threads QUICK stopping_leaves_no_output_folder)
das_add_test(wizard_tests setup/wizard/tst_diagramexport)
das_add_test(wizard_tests setup/wizard/tst_dialogs)
das_add_test(wizard_tests setup/wizard/tst_eventstorepage)
das_add_test(wizard_tests setup/wizard/tst_folders)
das_add_test(wizard_tests setup/wizard/tst_form)
das_add_test(wizard_tests setup/wizard/tst_generatedpasswords)
das_add_test(wizard_tests setup/wizard/tst_keypairrows QUICK key_pair_is_generated_when_a_new_plan_is_reviewed)
das_add_test(wizard_tests setup/wizard/tst_localdeploytarget variants)
das_add_test(wizard_tests setup/wizard/tst_look)
das_add_test(wizard_tests setup/wizard/tst_markdown)
das_add_test(wizard_tests setup/wizard/tst_meantactions)
das_add_test(wizard_tests setup/wizard/tst_missingjars)
das_add_test(wizard_tests setup/wizard/tst_networktab)
das_add_test(wizard_tests setup/wizard/tst_reviewedchange variants)
das_add_test(wizard_tests setup/wizard/tst_reviewtabs QUICK page_opens_on_what_is_missing_or_the_drawing_or_the_change)
das_add_test(wizard_tests setup/wizard/tst_noderanges)
das_add_test(wizard_tests setup/wizard/tst_nodespage)
das_add_test(wizard_tests setup/wizard/tst_nodetablemodel)
das_add_test(wizard_tests setup/wizard/tst_oneverdict variants)
das_add_test(wizard_tests setup/wizard/tst_packchoice threads)
das_add_test(wizard_tests setup/wizard/tst_pasting)
das_add_test(wizard_tests setup/wizard/tst_planfiles)
das_add_test(wizard_tests setup/wizard/tst_planrecovery)
das_add_test(wizard_tests setup/wizard/tst_plansession)
das_add_test(wizard_tests setup/wizard/tst_productpage)
das_add_test(wizard_tests setup/wizard/tst_rememberedpasswords)
das_add_test(wizard_tests setup/wizard/tst_setupwizard)
das_add_test(wizard_tests setup/wizard/tst_startpage)
das_add_test(wizard_tests setup/wizard/tst_steps)
das_add_test(wizard_tests setup/wizard/tst_testall)
das_add_test(wizard_tests setup/wizard/tst_topologypage)
das_add_test(wizard_tests setup/wizard/tst_typedvalues)
das_add_test(wizard_tests setup/wizard/tst_walkthrough)
das_add_test(wizard_tests setup/wizard/tst_widgets)

das_add_test_program(operate_tests das_guitestsupport das_testoperate Qt6::Xml)
add_dependencies(operate_tests das-setup das-setup-wizard das_docs)
das_add_test(operate_tests operate/cli/tst_explain)
das_add_test(operate_tests operate/cli/tst_importcommand EXHAUSTIVE)
das_add_test(operate_tests operate/cli/tst_readscript)
das_add_test(operate_tests operate/cli/tst_statuscommand QUICK running_server_exits_with_0)
das_add_test(operate_tests operate/cli/tst_statuslogs)
das_add_test(operate_tests operate/cli/tst_terminal)
das_add_test(operate_tests operate/cli/tst_terminaloutput)
das_add_test(operate_tests operate/model/tst_checkscript EXHAUSTIVE)
das_add_test(operate_tests operate/model/tst_hostscripttext)
das_add_test(operate_tests operate/model/tst_linkscript EXHAUSTIVE)
das_add_test(operate_tests operate/model/tst_clusterverdict)
das_add_test(operate_tests operate/model/tst_diagnosis)
das_add_test(operate_tests operate/model/tst_diagnosismarks)
das_add_test(operate_tests operate/model/tst_importedvalues)
das_add_test(operate_tests operate/model/tst_importhomes)
das_add_test(operate_tests operate/model/tst_knownerrors)
das_add_test(operate_tests operate/model/tst_loggederrors)
das_add_test(operate_tests operate/model/tst_logreader)
das_add_test(operate_tests operate/model/tst_nodehistory)
das_add_test(operate_tests operate/model/tst_nodelog)
das_add_test(operate_tests operate/model/tst_nodescript EXHAUSTIVE QUICK pack_is_unpacked_into_a_missing_folder_and_removed)
das_add_test(operate_tests operate/model/tst_peercomparison)
das_add_test(operate_tests operate/model/tst_rootguards EXHAUSTIVE)
das_add_test(operate_tests operate/model/tst_runfolder)
das_add_test(operate_tests operate/model/tst_schedule)
das_add_test(operate_tests operate/model/tst_serveraccount)
das_add_test(operate_tests operate/model/tst_sparkmaster)
das_add_test(operate_tests operate/model/tst_sshsettings)
das_add_test(operate_tests operate/model/tst_storedplan)
das_add_test(operate_tests operate/model/tst_tables)
das_add_test(operate_tests operate/model/tst_verdicts)
das_add_test(operate_tests operate/servers/tst_clusterpage EXHAUSTIVE long QUICK opening_a_deployed_plan_shows_and_checks_the_cluster)
das_add_test(operate_tests operate/servers/tst_jumphost)
das_add_test(operate_tests operate/servers/tst_sandboxwindow)
das_add_test(operate_tests operate/servers/tst_serviceobserver)
das_add_test(operate_tests operate/servers/tst_sshtransport)
das_add_test(operate_tests operate/wizard/tst_deployfromwindow QUICK one_click_deploys_and_the_result_leads_to_the_cluster)
das_add_test(operate_tests operate/wizard/tst_fieldhelp)
das_add_test(operate_tests operate/wizard/tst_hostcheckpanel)
das_add_test(operate_tests operate/wizard/tst_inputrules)
das_add_test(operate_tests operate/wizard/tst_keyboard)
das_add_test(operate_tests operate/wizard/tst_languages)
das_add_test(operate_tests operate/wizard/tst_readcluster)
das_add_test(operate_tests operate/wizard/tst_screenreader)
das_add_test(operate_tests operate/wizard/tst_wholewindow)
das_add_test(operate_tests operate/wizard/tst_windowleaks)
das_add_test(operate_tests operate/wizard/tst_wizardhelp)
das_add_test(operate_tests project/tst_completion)
das_add_test(operate_tests project/tst_help)

# This target builds the tests that packaging/test.sh runs.
add_custom_target(das_quick_tests)
add_dependencies(das_quick_tests model_tests cli_tests wizard_tests operate_tests)

das_add_test_program(slow_tests das_testservers Qt6::Xml)
add_dependencies(slow_tests das-setup)
das_add_test(slow_tests base/tst_documentlaws EXHAUSTIVE variants broad)
das_add_test(slow_tests base/tst_hostiledocuments variants)
das_add_test(slow_tests project/tst_documentedclusters EXHAUSTIVE slow)
das_add_test(slow_tests project/tst_documentoptions variants)
das_add_test(slow_tests project/tst_manualcommands variants)
das_add_test(slow_tests setup/cli/tst_computerfaults EXHAUSTIVE variants)
das_add_test(slow_tests setup/cli/tst_drivers variants long)
das_add_test(slow_tests setup/cli/tst_folderbackups variants)
das_add_test(slow_tests setup/cli/tst_foreignfolders variants long)
das_add_test(slow_tests setup/cli/tst_keydeployment EXHAUSTIVE variants long)
das_add_test(slow_tests setup/cli/tst_localfaults slow long)
das_add_test(slow_tests setup/cli/tst_newfolders variants)
das_add_test(slow_tests setup/cli/tst_withdrawnsettings variants)
das_add_test(slow_tests setup/model/tst_hostilevalues slow long)
das_add_test(slow_tests setup/model/tst_installfaults slow long)
das_add_test(slow_tests setup/model/tst_installjournal EXHAUSTIVE variants)
das_add_test(slow_tests setup/model/tst_portablescript variants)
das_add_test(slow_tests setup/model/tst_unusualfiles variants)
das_add_test(slow_tests setup/servers/tst_charactersets variants)
das_add_test(slow_tests setup/servers/tst_jdbcdrivers slow)
das_add_test(slow_tests setup/servers/tst_vendordrivers variants)
das_add_test(slow_tests setup/servers/tst_databasewrites variants)
das_add_test(slow_tests setup/servers/tst_fakenamenode variants)
das_add_test(slow_tests setup/servers/tst_loadbalancers variants)

das_add_test_program(operate_slow_tests das_guitestsupport das_testoperate Qt6::Xml)
add_dependencies(operate_slow_tests das-setup das_docs)
das_add_test(operate_slow_tests operate/cli/tst_copiedfolders variants)
das_add_test(operate_slow_tests operate/cli/tst_deploycommand slow long)
das_add_test(operate_slow_tests operate/cli/tst_fullstop slow)
das_add_test(operate_slow_tests operate/cli/tst_hostileinput EXHAUSTIVE variants)
das_add_test(operate_slow_tests operate/cli/tst_importedfolders variants long)
das_add_test(operate_slow_tests operate/cli/tst_importedplans variants broad)
das_add_test(operate_slow_tests operate/cli/tst_importedroles variants)
das_add_test(operate_slow_tests operate/cli/tst_importedvault variants)
das_add_test(operate_slow_tests operate/cli/tst_importlaw EXHAUSTIVE variants)
das_add_test(operate_slow_tests operate/cli/tst_interruptions EXHAUSTIVE slow long)
das_add_test(operate_slow_tests operate/cli/tst_losthosts slow long)
das_add_test(operate_slow_tests operate/cli/tst_recordedchanges variants)
das_add_test(operate_slow_tests operate/cli/tst_manualnodes EXHAUSTIVE variants long)
das_add_test(operate_slow_tests operate/cli/tst_withdrawnimports variants long)
das_add_test(operate_slow_tests operate/model/tst_linksinhomes variants)
das_add_test(operate_slow_tests operate/model/tst_plansreadback EXHAUSTIVE variants broad)
das_add_test(operate_slow_tests operate/model/tst_testevent variants long)
das_add_test(operate_slow_tests operate/model/tst_unusualhomes EXHAUSTIVE variants broad)
das_add_test(operate_slow_tests operate/servers/tst_clusterlifecycle slow long)
das_add_test(operate_slow_tests operate/servers/tst_clusterrecords slow long)
das_add_test(operate_slow_tests operate/servers/tst_deployasreviewed variants)
das_add_test(operate_slow_tests operate/servers/tst_deployment slow long)
das_add_test(operate_slow_tests operate/servers/tst_eventports slow long)
das_add_test(operate_slow_tests operate/servers/tst_firstcommit slow long)
das_add_test(operate_slow_tests operate/servers/tst_nodecheckrun slow)
das_add_test(operate_slow_tests operate/servers/tst_packupdate slow)
das_add_test(operate_slow_tests operate/servers/tst_passwordleaks slow long)
das_add_test(operate_slow_tests operate/servers/tst_passwordpause slow)
das_add_test(operate_slow_tests operate/servers/tst_planlaw EXHAUSTIVE variants)
das_add_test(operate_slow_tests operate/servers/tst_randomsequences EXHAUSTIVE slow long)
das_add_test(operate_slow_tests operate/servers/tst_remoteimport slow)
das_add_test(operate_slow_tests operate/servers/tst_remoteleaks slow)
das_add_test(operate_slow_tests operate/servers/tst_restartrepairs slow long)
das_add_test(operate_slow_tests operate/servers/tst_service slow long)
das_add_test(operate_slow_tests operate/servers/tst_timezone variants long)
das_add_test(operate_slow_tests operate/servers/tst_twoadministrators slow long)
das_add_test(operate_slow_tests operate/servers/tst_windowchanges slow long)
das_add_test(operate_slow_tests operate/servers/tst_windowdeployment slow)
das_add_test(operate_slow_tests operate/wizard/tst_deploymethods variants)
das_add_test(operate_slow_tests operate/wizard/tst_folderhistory variants)
das_add_test(operate_slow_tests operate/wizard/tst_reviewedfiles variants)
das_add_test(operate_slow_tests operate/wizard/tst_reviewlayout variants)
das_add_test(operate_slow_tests operate/wizard/tst_sshdeploytarget variants long)
das_add_test(operate_slow_tests operate/wizard/tst_translatedpages variants)
das_add_test(operate_slow_tests project/tst_onegate variants long)
das_add_test(operate_slow_tests project/tst_othershells variants)
das_add_test(operate_slow_tests project/tst_storeddata variants)

# These tests need the product's ports to be free. The second group opens them, in a network of its own if it may create one.
set(port_users tst_probecommand tst_probecommand_quick tst_sandbox tst_sandbox_quick tst_sandboxwindow tst_passwordleaks)
execute_process(COMMAND unshare --net --mount true RESULT_VARIABLE unshare_result ERROR_QUIET)
if(NOT unshare_result EQUAL 0)
    list(APPEND port_users tst_deployasreviewed tst_timezone tst_planlaw tst_clusterrecords tst_deploycommand tst_losthosts
                           tst_interruptions)
endif()
set_property(TEST ${port_users} APPEND PROPERTY RESOURCE_LOCK product_ports)
# The longest tests start first, so that a run does not end with one of them alone.
set_tests_properties(tst_clusterpage tst_deployasreviewed tst_clusterlifecycle tst_deploycommand tst_localfaults tst_losthosts
                     tst_service tst_windowdeployment PROPERTIES COST 1000)
# tst_remoteimport searches this computer for running servers. It runs alone, so that it cannot find a server that another test
# has started.
set_tests_properties(tst_remoteimport PROPERTIES RUN_SERIAL ON)
# CTest does not run these tests, because they need real hosts. The scripts in realcluster/ create the hosts and start them.
das_add_test(operate_slow_tests realcluster/tst_firsthour slow)
das_add_test(operate_slow_tests realcluster/tst_pictures slow)
set_tests_properties(tst_firsthour tst_pictures PROPERTIES DISABLED ON)
