# das_add_model_library(FOLDER FILE...) defines the library das_<FOLDER> from files in that folder, and adds the folder to
# DAS_MODEL_FOLDERS. A library may use only those that are defined before it; README.md lists them.
macro(das_add_model_library folder)
    set(files ${ARGN})
    list(TRANSFORM files PREPEND ${folder}/)
    add_library(das_${folder} STATIC ${files})
    target_include_directories(das_${folder} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(das_${folder} PRIVATE das_options)
    if(DAS_MODEL_FOLDERS)
        target_precompile_headers(das_${folder} REUSE_FROM das_support)
    endif()
    list(APPEND DAS_MODEL_FOLDERS ${folder})
endmacro()

das_add_model_library(support
    fileio.cpp
    folderpaths.cpp
    frontend.cpp
    languages.cpp
    oneline.cpp
    posixfile.cpp
    process.cpp
    result.cpp
    sha256.cpp
    shellquote.cpp
    timespan.cpp
)
target_link_libraries(das_support PUBLIC Qt6::Core PRIVATE das_translations)
target_precompile_headers(das_support PRIVATE ${DAS_COMMON_HEADERS})

das_add_model_library(plan
    closestword.cpp
    clustername.cpp
    clusterplan.cpp
    databases.cpp
    databaseservers.cpp
    databasetypes.cpp
    databaseurls.cpp
    hdfs.cpp
    hostnames.cpp
    issue.cpp
    jsontree.cpp
    planjson.cpp
    planjsonwriter.cpp
    planvalues.cpp
    pooloptions.cpp
    sampleplan.cpp
    secrets.cpp
    secretsfile.cpp
    serverlists.cpp
    settings.cpp
    sparklinks.cpp
    sshvalues.cpp
    storedplan.cpp
    timezones.cpp
)
target_link_libraries(das_plan PUBLIC das_support)

das_add_model_library(document
    jsonedit.cpp
    planedit.cpp
    propertiesedit.cpp
    secretvalues.cpp
    shelledit.cpp
    shellwords.cpp
    sourcetext.cpp
    textlines.cpp
    xmlcost.cpp
    xmledit.cpp
    xmlescape.cpp
    xmlfragment.cpp
    xmlindex.cpp
    xmlpath.cpp
    xmlreconcile.cpp
    xmlvalue.cpp
)
target_link_libraries(das_document PUBLIC das_support PRIVATE das_plan)

das_add_model_library(profile
    databasefacts.cpp
    expand.cpp
    hostneeds.cpp
    mysqlstores.cpp
    poolsettings.cpp
    ports.cpp
    productfacts.cpp
    productprofile.cpp
    profilecatalog.cpp
    profilereader.cpp
    purging.cpp
    startline.cpp
    strictxmlreader.cpp
    templatevariables.cpp
)
target_link_libraries(das_profile PUBLIC das_support das_plan das_document PRIVATE das_resources Qt6::Xml)

das_add_model_library(pack
    applications.cpp
    drivers.cpp
    home.cpp
    homeinmemory.cpp
    jardownloads.cpp
    jars.cpp
    keystore.cpp
    keystoreinspection.cpp
    keytool.cpp
    packarchive.cpp
    packfiles.cpp
    packinspection.cpp
    packproduct.cpp
    packsource.cpp
    partialhome.cpp
    unpack.cpp
    vaultinspection.cpp
    ziparchive.cpp
    zippack.cpp
)
target_link_libraries(das_pack
    PUBLIC das_support das_plan das_document das_profile PkgConfig::LIBZIP
    PRIVATE das_resources PkgConfig::LIBARCHIVE)

das_add_model_library(node
    nodeagreement.cpp
    nodefiles.cpp
    nodehistory.cpp
    noderecord.cpp
    previoushome.cpp
)
target_link_libraries(das_node PUBLIC das_support das_plan das_profile das_pack)

das_add_model_library(change
    adminpassword.cpp
    baseline.cpp
    changecalculator.cpp
    clusterkey.cpp
    computechanges.cpp
    driverchanges.cpp
    fileeditor.cpp
    fileedits.cpp
    findfolders.cpp
    guardedsettings.cpp
    keypair.cpp
    knownfiles.cpp
    leftbehind.cpp
    linediff.cpp
    ownfiles.cpp
    peerfiles.cpp
    planpaths.cpp
    recordedfiles.cpp
    secretchoice.cpp
    settingeffects.cpp
    timezonesettings.cpp
    vaultnotes.cpp
    withdrawal.cpp
)
target_link_libraries(das_change PUBLIC das_support das_plan das_document das_profile das_pack das_node)

das_add_model_library(rules
    clusterrules.cpp
    connectionrules.cpp
    databaserules.cpp
    jarrules.cpp
    keystorerules.cpp
    noderules.cpp
    packrules.cpp
    portrules.cpp
    ruletools.cpp
    sparkrules.cpp
    sshrules.cpp
    stockrules.cpp
    storerules.cpp
    syncrules.cpp
    textrules.cpp
    unusedrules.cpp
    urlproblems.cpp
    validate.cpp
)
target_link_libraries(das_rules PUBLIC das_plan das_profile das_pack PRIVATE das_support das_change)

das_add_model_library(defaults
    derivedvalues.cpp
    initialplan.cpp
)
target_link_libraries(das_defaults PUBLIC das_plan PRIVATE das_profile das_rules)

das_add_model_library(drawing
    cards.cpp
    deviations.cpp
    diagramheading.cpp
    groupgrid.cpp
    groups.cpp
    nodecards.cpp
    numberedtext.cpp
    portsummary.cpp
    primitives.cpp
    services.cpp
    textmeasure.cpp
    topologycolours.cpp
    topologylayout.cpp
    topologystate.cpp
    topologysvg.cpp
)
target_link_libraries(das_drawing PUBLIC das_plan das_profile PRIVATE das_support das_resources)

das_add_model_library(bundle
    bundle.cpp
    clientsteps.cpp
    clusterfiles.cpp
    connections.cpp
    databasescript.cpp
    databasesql.cpp
    documenttemplate.cpp
    handover.cpp
    nodebundles.cpp
    nodeneeds.cpp
    operatescript.cpp
    readiness.cpp
    readscript.cpp
    recordtext.cpp
    rootfiles.cpp
    runbook.cpp
    samplepackzip.cpp
    stagedfolder.cpp
    starthere.cpp
    wholepack.cpp
    zipcopy.cpp
    zipentries.cpp
    zipwriter.cpp
)
target_link_libraries(das_bundle
    PUBLIC das_support das_plan das_profile das_pack das_node das_change das_drawing
    PRIVATE das_rules das_resources)

das_add_model_library(network
    blockingsocket.cpp
    http.cpp
)
target_link_libraries(das_network PUBLIC das_support PRIVATE Qt6::Network)

das_add_model_library(transport
    hostshell.cpp
    lastingshell.cpp
    localtransport.cpp
    processcalls.cpp
    runfolder.cpp
    sshconfig.cpp
    sshrefusal.cpp
    sshtransport.cpp
)
target_link_libraries(das_transport PUBLIC das_support PRIVATE das_plan)

das_add_model_library(import
    applicationchecks.cpp
    differences.cpp
    filesettings.cpp
    homebalancer.cpp
    homechecks.cpp
    homedatabases.cpp
    homehamode.cpp
    homemembers.cpp
    homepurging.cpp
    homeroles.cpp
    homesettings.cpp
    importedhome.cpp
    importhomes.cpp
    peercomparison.cpp
    remainingchanges.cpp
    remoteimport.cpp
    storedplans.cpp
)
target_link_libraries(das_import
    PUBLIC das_support das_plan das_profile das_pack das_node das_transport
    PRIVATE das_document das_change das_rules das_bundle)

add_subdirectory(services) # This folder has its own file, because it also builds helper programs.
list(APPEND DAS_MODEL_FOLDERS services)

das_add_model_library(cluster
    adminaccess.cpp
    agreementchecks.cpp
    causes.cpp
    nodeclient.cpp
    clusterissue.cpp
    clustermonitor.cpp
    clusterstate.cpp
    diagnosis.cpp
    diagnosismarks.cpp
    eventclient.cpp
    hostchecks.cpp
    indexgap.cpp
    measuretables.cpp
    nodekeystore.cpp
    refusedpassword.cpp
    reindex.cpp
    remotelog.cpp
    restclient.cpp
    serverconnection.cpp
    servicechecks.cpp
    sparkmaster.cpp
    tablemeasurement.cpp
    testevent.cpp
    testeventrecorder.cpp
    testeventstep.cpp
    teststream.cpp
    timezonechecks.cpp
    verdicts.cpp
    logs/clusterlinks.cpp
    logs/clusterverdict.cpp
    logs/errorchecks.cpp
    logs/indexchecks.cpp
    logs/knownerrors.cpp
    logs/logfacts.cpp
    logs/loggederror.cpp
    logs/logreader.cpp
    logs/memberchecks.cpp
    logs/nodelog.cpp
    logs/rolechecks.cpp
    logs/startchecks.cpp
)
target_link_libraries(das_cluster
    PUBLIC das_support das_plan das_profile das_pack das_node das_change das_drawing das_bundle das_network das_transport das_services
    PRIVATE das_rules das_resources Qt6::Network Qt6::Xml)

das_add_model_library(deploy
    batches.cpp
    bundlereview.cpp
    changephases.cpp
    clones.cpp
    comparephase.cpp
    deployment.cpp
    deploymenthistory.cpp
    deploymentrun.cpp
    folderphases.cpp
    formernodes.cpp
    indexowners.cpp
    localfolders.cpp
    nodeprogress.cpp
    offlinereview.cpp
    outcome.cpp
    pendingchanges.cpp
    progressmarks.cpp
    repairphases.cpp
    resumption.cpp
    review.cpp
    reviewphases.cpp
    reviewtexts.cpp
    risk.cpp
    runbundles.cpp
    runidentity.cpp
    schedule.cpp
    schedulebuilder.cpp
    secretdifferences.cpp
    serverphases.cpp
    serverschedule.cpp
    servicephases.cpp
    signinphase.cpp
    startcommand.cpp
    stepcommands.cpp
    timezonechange.cpp
    undoschedule.cpp
)
target_link_libraries(das_deploy
    PUBLIC das_plan das_profile das_change das_drawing das_bundle das_transport das_cluster
    PRIVATE das_support das_pack das_node das_rules das_services)

# The programs and the tests use nearly all folders, so they link them through this one target.
add_library(das_model INTERFACE)
list(TRANSFORM DAS_MODEL_FOLDERS PREPEND das_ OUTPUT_VARIABLE libraries)
target_link_libraries(das_model INTERFACE ${libraries})
set(DAS_MODEL_FOLDERS ${DAS_MODEL_FOLDERS} PARENT_SCOPE)

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 15)
    # The diff library dtl 1.20 has an error in a template function that is never called. GCC reports it since version 15.
    target_compile_options(das_change PRIVATE -Wno-template-body)
endif()

if(DAS_SANITIZE MATCHES "undefined")
    # RapidJSON 1.1.0 triggers the undefined-behaviour sanitizer in its own code, for example by adding an offset to
    # the null pointer of an empty stack.
    set_source_files_properties(plan/jsontree.cpp plan/planjsonwriter.cpp PROPERTIES
        COMPILE_OPTIONS -fno-sanitize=undefined SKIP_PRECOMPILE_HEADERS ON)
endif()

add_subdirectory(keyring)
add_subdirectory(sandbox)
