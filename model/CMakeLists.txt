set(sources
    support/fileio.cpp
    support/frontend.cpp
    support/languages.cpp
    support/oneline.cpp
    support/posixfile.cpp
    support/process.cpp
    support/result.cpp
    support/sha256.cpp
    support/shellquote.cpp
    support/timespan.cpp
    plan/closestword.cpp
    plan/clustername.cpp
    plan/clusterplan.cpp
    plan/databases.cpp
    plan/databaseservers.cpp
    plan/databasetypes.cpp
    plan/databaseurls.cpp
    plan/hdfs.cpp
    plan/hostnames.cpp
    plan/issue.cpp
    plan/jsontree.cpp
    plan/planjson.cpp
    plan/planjsonwriter.cpp
    plan/planvalues.cpp
    plan/pooloptions.cpp
    plan/sampleplan.cpp
    plan/secrets.cpp
    plan/secretsfile.cpp
    plan/serverlists.cpp
    plan/settings.cpp
    plan/sparklinks.cpp
    plan/sshvalues.cpp
    plan/storedplan.cpp
    document/jsonedit.cpp
    document/planedit.cpp
    document/propertiesedit.cpp
    document/secretvalues.cpp
    document/shelledit.cpp
    document/shellwords.cpp
    document/sourcetext.cpp
    document/textlines.cpp
    document/xmlcost.cpp
    document/xmledit.cpp
    document/xmlescape.cpp
    document/xmlfragment.cpp
    document/xmlindex.cpp
    document/xmlpath.cpp
    document/xmlreconcile.cpp
    document/xmlvalue.cpp
    profile/databasefacts.cpp
    profile/expand.cpp
    profile/hostneeds.cpp
    profile/poolsettings.cpp
    profile/ports.cpp
    profile/productfacts.cpp
    profile/productprofile.cpp
    profile/profilecatalog.cpp
    profile/profilereader.cpp
    profile/purging.cpp
    profile/startline.cpp
    profile/strictxmlreader.cpp
    profile/templatevariables.cpp
    pack/applications.cpp
    pack/home.cpp
    pack/jardownloads.cpp
    pack/jars.cpp
    pack/keystore.cpp
    pack/keystoreinspection.cpp
    pack/keytool.cpp
    pack/missingdrivers.cpp
    pack/packarchive.cpp
    pack/packfiles.cpp
    pack/packinspection.cpp
    pack/packproduct.cpp
    pack/packsource.cpp
    pack/partialhome.cpp
    pack/snapshot.cpp
    pack/unpack.cpp
    pack/vaultinspection.cpp
    pack/ziparchive.cpp
    pack/zippack.cpp
    node/nodeagreement.cpp
    node/nodefiles.cpp
    node/nodehistory.cpp
    node/previoushome.cpp
    change/adminpassword.cpp
    change/baseline.cpp
    change/changecalculator.cpp
    change/clusterkey.cpp
    change/computechanges.cpp
    change/fileeditor.cpp
    change/fileedits.cpp
    change/keptsnapshots.cpp
    change/keypair.cpp
    change/leftbehind.cpp
    change/linediff.cpp
    change/ownfiles.cpp
    change/peerfiles.cpp
    change/planpaths.cpp
    change/secretchoice.cpp
    change/settingeffects.cpp
    change/vaultnotes.cpp
    change/withdrawal.cpp
    rules/clusterrules.cpp
    rules/connectionrules.cpp
    rules/databaserules.cpp
    rules/jarrules.cpp
    rules/keystorerules.cpp
    rules/noderules.cpp
    rules/packrules.cpp
    rules/portrules.cpp
    rules/ruletools.cpp
    rules/sparkrules.cpp
    rules/sshrules.cpp
    rules/stockrules.cpp
    rules/storerules.cpp
    rules/syncrules.cpp
    rules/textrules.cpp
    rules/unusedrules.cpp
    rules/urlproblems.cpp
    rules/validate.cpp
    defaults/derivedvalues.cpp
    defaults/initialplan.cpp
    drawing/cards.cpp
    drawing/diagrampage.cpp
    drawing/groupgrid.cpp
    drawing/groups.cpp
    drawing/portsummary.cpp
    drawing/primitives.cpp
    drawing/services.cpp
    drawing/textmeasure.cpp
    drawing/topologycolours.cpp
    drawing/topologylayout.cpp
    drawing/topologystate.cpp
    drawing/topologysvg.cpp
    bundle/ansible.cpp
    bundle/ansiblevars.cpp
    bundle/bundle.cpp
    bundle/clientsteps.cpp
    bundle/clusterfiles.cpp
    bundle/connections.cpp
    bundle/databasescript.cpp
    bundle/databasesql.cpp
    bundle/documenttemplate.cpp
    bundle/handover.cpp
    bundle/nodebundles.cpp
    bundle/nodescript.cpp
    bundle/readiness.cpp
    bundle/rootfiles.cpp
    bundle/runbook.cpp
    bundle/samplepackzip.cpp
    bundle/snapshotscript.cpp
    bundle/stagedfolder.cpp
    bundle/starthere.cpp
    bundle/wholepack.cpp
    bundle/zipcopy.cpp
    bundle/zipentries.cpp
    bundle/zipwriter.cpp
    network/blockingsocket.cpp
    network/http.cpp
    transport/hostshell.cpp
    transport/lastingshell.cpp
    transport/localtransport.cpp
    transport/processcalls.cpp
    transport/runfolder.cpp
    transport/sshconfig.cpp
    transport/sshrefusal.cpp
    transport/sshtransport.cpp
    import/applicationchecks.cpp
    import/differences.cpp
    import/filesettings.cpp
    import/homebalancer.cpp
    import/homechecks.cpp
    import/homedatabases.cpp
    import/homemembers.cpp
    import/homepurging.cpp
    import/homeroles.cpp
    import/homesettings.cpp
    import/importedhome.cpp
    import/importhomes.cpp
    import/peercomparison.cpp
    import/remainingchanges.cpp
    import/remoteimport.cpp
    import/storedplans.cpp
    cluster/adminaccess.cpp
    cluster/agreementchecks.cpp
    cluster/causes.cpp
    cluster/nodeclient.cpp
    cluster/clusterissue.cpp
    cluster/clustermonitor.cpp
    cluster/clusterstate.cpp
    cluster/diagnosis.cpp
    cluster/diagnosismarks.cpp
    cluster/eventclient.cpp
    cluster/hostchecks.cpp
    cluster/indexgap.cpp
    cluster/measuretables.cpp
    cluster/nodekeystore.cpp
    cluster/refusedpassword.cpp
    cluster/reindex.cpp
    cluster/remotelog.cpp
    cluster/restclient.cpp
    cluster/serverconnection.cpp
    cluster/servicechecks.cpp
    cluster/tablemeasurement.cpp
    cluster/testevent.cpp
    cluster/testeventrecorder.cpp
    cluster/testeventstep.cpp
    cluster/teststream.cpp
    cluster/verdicts.cpp
    cluster/workingcopy.cpp
    cluster/logs/clusterlinks.cpp
    cluster/logs/clusterverdict.cpp
    cluster/logs/errorchecks.cpp
    cluster/logs/indexchecks.cpp
    cluster/logs/knownerrors.cpp
    cluster/logs/logfacts.cpp
    cluster/logs/loggederror.cpp
    cluster/logs/logreader.cpp
    cluster/logs/memberchecks.cpp
    cluster/logs/nodelog.cpp
    cluster/logs/rolechecks.cpp
    cluster/logs/startchecks.cpp
    deploy/batches.cpp
    deploy/catchup.cpp
    deploy/changephases.cpp
    deploy/clones.cpp
    deploy/comparephase.cpp
    deploy/deployment.cpp
    deploy/deploymenthistory.cpp
    deploy/deploymentrun.cpp
    deploy/folderdocuments.cpp
    deploy/folderphases.cpp
    deploy/formernodes.cpp
    deploy/indexowners.cpp
    deploy/localfolders.cpp
    deploy/nodeprogress.cpp
    deploy/offlinereview.cpp
    deploy/outcome.cpp
    deploy/pendingchanges.cpp
    deploy/progressmarks.cpp
    deploy/repairphases.cpp
    deploy/resumption.cpp
    deploy/review.cpp
    deploy/reviewphases.cpp
    deploy/reviewtexts.cpp
    deploy/risk.cpp
    deploy/runidentity.cpp
    deploy/schedule.cpp
    deploy/schedulebuilder.cpp
    deploy/serverphases.cpp
    deploy/serverschedule.cpp
    deploy/signinphase.cpp
    deploy/startcommand.cpp
    deploy/stepcommands.cpp
    deploy/undoschedule.cpp
)

# Each folder becomes a library das_<folder> that links the libraries of the folders listed before it.
# A test therefore builds only the folders that it needs.
set(folders ${sources})
list(TRANSFORM folders REPLACE "/.*" "")
list(REMOVE_DUPLICATES folders)
list(FIND folders cluster position)
list(INSERT folders ${position} services) # This folder lists its own sources, because it also builds helper programs.
set(below Qt6::Core)
foreach(folder IN LISTS folders)
    if(folder STREQUAL "services")
        add_subdirectory(services)
        target_link_libraries(das_services PUBLIC ${below})
        set(below das_services)
        continue()
    endif()
    set(files ${sources})
    list(FILTER files INCLUDE REGEX "^${folder}/")
    add_library(das_${folder} STATIC ${files})
    target_include_directories(das_${folder} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(das_${folder} PUBLIC ${below} PRIVATE das_options)
    if(folder STREQUAL "support")
        target_precompile_headers(das_support PRIVATE
            <QByteArray> <QCoreApplication> <QFile> <QHash> <QList> <QMap> <QString> <QStringList> <QStringView>
            <algorithm> <functional> <memory> <optional>)
    else()
        target_precompile_headers(das_${folder} REUSE_FROM das_support)
    endif()
    set(below das_${folder})
endforeach()
add_library(das_model INTERFACE) # Links the libraries of all folders.
target_link_libraries(das_model INTERFACE ${below})
set(DAS_MODEL_FOLDERS ${folders} PARENT_SCOPE)

target_link_libraries(das_support PRIVATE das_translations)
target_link_libraries(das_profile PRIVATE das_resources Qt6::Xml)
target_link_libraries(das_pack PUBLIC PkgConfig::LIBZIP PRIVATE PkgConfig::LIBARCHIVE)
target_link_libraries(das_bundle PRIVATE yaml-cpp)
target_link_libraries(das_network PRIVATE Qt6::Network)
target_link_libraries(das_cluster PRIVATE Qt6::Network Qt6::Xml PkgConfig::SQLITE3)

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
