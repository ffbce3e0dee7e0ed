das_add_model_library(logs
    clusterlinks.cpp
    knownerrors.cpp
    logfacts.cpp
    loggederror.cpp
    logreader.cpp
    nodelog.cpp
)
target_link_libraries(das_logs PUBLIC das_support das_plan PRIVATE das_profile das_resources Qt6::Xml)

das_add_model_library(ssh
    hostshell.cpp
    lastingshell.cpp
    runfolder.cpp
    sshconfig.cpp
    ssherrors.cpp
    sshtransport.cpp
)
target_link_libraries(das_ssh PUBLIC das_support das_script PRIVATE das_plan)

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
    planfromnodes.cpp
)
target_link_libraries(das_import
    PUBLIC das_support das_plan das_profile das_pack das_change das_ssh das_records
    PRIVATE das_document das_rules das_script)

das_add_model_library(status
    adminaccess.cpp
    agreementchecks.cpp
    causes.cpp
    clusterissue.cpp
    clustermonitor.cpp
    clusterstate.cpp
    clusterverdict.cpp
    diagnosis.cpp
    diagnosismarks.cpp
    errorchecks.cpp
    eventclient.cpp
    hosthealth.cpp
    hostclient.cpp
    hostscript.cpp
    indexchecks.cpp
    indexgap.cpp
    memberchecks.cpp
    nodekeystore.cpp
    refusedpassword.cpp
    reindex.cpp
    remotelog.cpp
    restclient.cpp
    rolechecks.cpp
    serverconnection.cpp
    servicechecks.cpp
    serviceobserver.cpp
    servicerequest.cpp
    servicestate.cpp
    sparkmaster.cpp
    startchecks.cpp
    tablemeasurement.cpp
    testevent.cpp
    testeventrecorder.cpp
    testeventstep.cpp
    teststream.cpp
    timezonechecks.cpp
    tunnel.cpp
    verdicts.cpp
)
target_link_libraries(das_status
    PUBLIC das_support das_plan das_profile das_pack das_network das_change das_topology das_drawing das_services das_output das_script das_logs das_ssh das_records
    PRIVATE das_document das_rules das_keys das_resources Qt6::Concurrent Qt6::Network Qt6::Xml)

das_add_model_library(rollout
    batches.cpp
    changephases.cpp
    checkphases.cpp
    copypause.cpp
    deployonhosts.cpp
    eventports.cpp
    formernodes.cpp
    fullstop.cpp
    passwordpause.cpp
    hostcheck.cpp
    indexowners.cpp
    indexphases.cpp
    progressmarks.cpp
    rollout.cpp
    rolloutreview.cpp
    rulerenewal.cpp
    schedule.cpp
    schedulebuilder.cpp
    schedulephases.cpp
    serverphases.cpp
    serverschedule.cpp
    serversteps.cpp
    servicephases.cpp
    undoschedule.cpp
)
target_link_libraries(das_rollout
    PUBLIC das_drawing das_review das_run das_ssh das_status
    PRIVATE das_support das_plan das_profile das_pack das_change das_output das_services das_logs das_records)
