das_add_model_library(keys
    plankeystore.cpp
    keypair.cpp
)
target_link_libraries(das_keys PUBLIC das_support das_plan das_pack)

das_add_model_library(records
    nodeagreement.cpp
    nodehistory.cpp
    noderecord.cpp
    previoushome.cpp
)
target_link_libraries(das_records PUBLIC das_support das_document das_plan das_pack das_profile)

das_add_model_library(change
    adminpassword.cpp
    baseline.cpp
    changecalculator.cpp
    copiedjars.cpp
    driverchanges.cpp
    fileeditor.cpp
    keystorechanges.cpp
    knownfiles.cpp
    leftbehind.cpp
    nodefiles.cpp
    nodesettings.cpp
    ownfiles.cpp
    password.cpp
    peerfiles.cpp
    planapplier.cpp
    recordedfiles.cpp
    secretchoice.cpp
    settingeffects.cpp
    settingrisks.cpp
    timezonesettings.cpp
    vaultnotes.cpp
    withdrawal.cpp
)
target_link_libraries(das_change PUBLIC das_support das_plan das_document das_profile das_pack das_keys das_records PRIVATE Qt6::Network)

das_add_model_library(topology
    connections.cpp
    databaseencryption.cpp
    hostfailures.cpp
    protection.cpp
    servers.cpp
)
target_link_libraries(das_topology PUBLIC das_support das_plan das_profile das_pack)

das_add_model_library(rules
    addressrules.cpp
    claims.cpp
    clusterrules.cpp
    connectionrules.cpp
    databasenamerules.cpp
    databaserules.cpp
    derivedvalues.cpp
    formrules.cpp
    initialplan.cpp
    inspection.cpp
    jarrules.cpp
    keystorerules.cpp
    noderules.cpp
    otherclusterrules.cpp
    packrules.cpp
    plancopy.cpp
    portrules.cpp
    relationrules.cpp
    ruletools.cpp
    safevalues.cpp
    sparkrules.cpp
    sshrules.cpp
    stockrules.cpp
    storerules.cpp
    syncrules.cpp
    textrules.cpp
    unusedrules.cpp
    urlproblems.cpp
    validate.cpp
    writtenurls.cpp
)
target_link_libraries(das_rules PUBLIC das_plan das_profile das_pack das_change das_topology PRIVATE das_support das_keys)

das_add_model_library(drawing
    cards.cpp
    comparedsettings.cpp
    deviations.cpp
    diagramheading.cpp
    groupgrid.cpp
    groups.cpp
    hostcards.cpp
    legend.cpp
    markedtext.cpp
    networkcards.cpp
    networklayout.cpp
    networks.cpp
    nodecards.cpp
    numberedtext.cpp
    peers.cpp
    portsummary.cpp
    primitives.cpp
    services.cpp
    textmeasure.cpp
    topologycolours.cpp
    topologylayout.cpp
    topologystate.cpp
    topologysvg.cpp
)
target_link_libraries(das_drawing PUBLIC das_plan das_profile das_topology PRIVATE das_support das_document das_resources)

das_add_model_library(input
    hadoopconfiguration.cpp
    hadoopsettings.cpp
    hostrows.cpp
    noderows.cpp
    table.cpp
)
target_include_directories(das_input SYSTEM PRIVATE ${CSV_INCLUDE_DIR})
target_link_libraries(das_input
    PUBLIC das_support das_plan
    PRIVATE das_document das_rules das_drawing PkgConfig::LIBARCHIVE ${CSV_LIBRARY})

das_add_model_library(prerequisites
    databasesql.cpp
    readiness.cpp
)
target_link_libraries(das_prerequisites PUBLIC das_plan das_profile das_drawing PRIVATE das_support)

das_add_model_library(output
    bundle.cpp
    changedrawing.cpp
    clientsteps.cpp
    clusterchange.cpp
    clusterfiles.cpp
    databasescript.cpp
    documenttemplate.cpp
    databasemoves.cpp
    filemoves.cpp
    firewall.cpp
    handover.cpp
    pause.cpp
    linediff.cpp
    nodebundles.cpp
    nodeinstructions.cpp
    nodeneeds.cpp
    nodescript.cpp
    portguard.cpp
    recordtext.cpp
    reviewpage.cpp
    rootfiles.cpp
    runbook.cpp
    samplepackzip.cpp
    stagedfolder.cpp
    zipwriter.cpp
)
target_link_libraries(das_output
    PUBLIC das_support das_plan das_profile das_pack das_change das_topology das_prerequisites
    PRIVATE das_rules das_drawing das_keys das_records das_document das_resources)
# The diff library dtl 1.20 has an error in a template function that is never called.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(das_output PRIVATE -Wno-template-body)
else()
    target_compile_options(das_output PRIVATE -fdelayed-template-parsing -Wno-delayed-template-parsing-in-cxx20)
endif()

add_subdirectory(services) # This folder has its own file, because it also builds helper programs.
set_property(GLOBAL APPEND PROPERTY DAS_MODEL_FOLDERS setup/services)

das_add_model_library(script
    folderscript.cpp
    nodeclient.cpp
    nodeinstallation.cpp
    readscript.cpp
    scriptcall.cpp
)
target_link_libraries(das_script
    PUBLIC das_support das_profile das_pack das_change das_output das_records
    PRIVATE das_plan das_resources Qt6::Network)

das_add_model_library(review
    bundlereview.cpp
    earlierbundles.cpp
    clones.cpp
    deploymenthistory.cpp
    nodeprogress.cpp
    offlinereview.cpp
    pendingchanges.cpp
    review.cpp
    reviewedchange.cpp
    reviewexport.cpp
    reviewtexts.cpp
    risk.cpp
    secretdifferences.cpp
)
target_link_libraries(das_review PUBLIC das_plan das_profile das_change das_output das_script PRIVATE das_support das_pack das_rules das_records)

das_add_model_library(run
    bundlerun.cpp
    comparephase.cpp
    deployment.cpp
    deploymentrun.cpp
    findfolders.cpp
    folderhandover.cpp
    inspectphases.cpp
    localfolders.cpp
    outcome.cpp
    resumption.cpp
    runidentity.cpp
    runreview.cpp
    scheduleoutline.cpp
    stepcommands.cpp
    undophases.cpp
)
target_link_libraries(das_run PUBLIC das_support das_change das_output das_script das_review PRIVATE das_pack das_services das_records)
