set(sources
    support/fileio.cpp
    support/languages.cpp
    support/oneline.cpp
    support/posixfile.cpp
    support/process.cpp
    support/result.cpp
    support/sha256.cpp
    support/shellquote.cpp
    plan/closestword.cpp
    plan/clusterplan.cpp
    plan/databases.cpp
    plan/databaseservers.cpp
    plan/databasetypes.cpp
    plan/databaseurls.cpp
    plan/hostnames.cpp
    plan/issue.cpp
    plan/jsontree.cpp
    plan/planjson.cpp
    plan/planjsonwriter.cpp
    plan/planvalues.cpp
    plan/sampleplan.cpp
    plan/settings.cpp
    plan/sparklinks.cpp
    plan/sshvalues.cpp
    plan/secrets.cpp
    plan/secretsfile.cpp
    document/ciphertext.cpp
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
    profile/templatevariables.cpp
    profile/ports.cpp
    profile/productfacts.cpp
    profile/productprofile.cpp
    profile/profilecatalog.cpp
    profile/profilereader.cpp
    profile/purging.cpp
    profile/startline.cpp
    profile/strictxmlreader.cpp
    pack/jardownloads.cpp
    pack/jars.cpp
    pack/missingdrivers.cpp
    pack/packarchive.cpp
    pack/packproduct.cpp
    pack/packsource.cpp
    pack/keystore.cpp
    pack/keystoreinspection.cpp
    pack/keytool.cpp
    pack/packinspection.cpp
    pack/snapshot.cpp
    pack/packfiles.cpp
    pack/unpack.cpp
    pack/ziparchive.cpp
    pack/zippack.cpp
    home/applications.cpp
    home/backups.cpp
    home/deployedfiles.cpp
    home/folderownerscope.cpp
    home/home.cpp
    home/previoushome.cpp
    change/adminpassword.cpp
    change/cipheraliases.cpp
    change/clusterkey.cpp
    change/computechanges.cpp
    change/fileeditor.cpp
    change/homechanges.cpp
    change/lastdeployment.cpp
    change/leftbehind.cpp
    change/linediff.cpp
    change/peerfiles.cpp
    work/deploymentinput.cpp
    work/keptsnapshots.cpp
    work/keypair.cpp
    work/nodepasswords.cpp
    work/planpaths.cpp
    validate/clusterrules.cpp
    validate/connectionrules.cpp
    validate/databaserules.cpp
    validate/jarrules.cpp
    validate/keystorerules.cpp
    validate/noderules.cpp
    validate/packrules.cpp
    validate/stockrules.cpp
    validate/portrules.cpp
    validate/ruletools.cpp
    validate/sparkrules.cpp
    validate/sshrules.cpp
    validate/storerules.cpp
    validate/syncrules.cpp
    validate/textrules.cpp
    validate/validate.cpp
    topology/cards.cpp
    topology/diagrampage.cpp
    topology/groupgrid.cpp
    topology/groups.cpp
    topology/portsummary.cpp
    topology/primitives.cpp
    topology/services.cpp
    topology/textmeasure.cpp
    topology/topologycolours.cpp
    topology/topologylayout.cpp
    topology/topologystate.cpp
    topology/topologysvg.cpp
    export/ansible.cpp
    export/ansiblevars.cpp
    export/runbooksteps.cpp
    export/bundle.cpp
    export/clientsteps.cpp
    export/clusterfiles.cpp
    export/connections.cpp
    export/databasescript.cpp
    export/databasesql.cpp
    export/nodefiles.cpp
    export/nodereadme.cpp
    export/nodescript.cpp
    export/report.cpp
    export/runbook.cpp
    export/samplepackzip.cpp
    export/snapshotscript.cpp
    export/stagedfolder.cpp
    export/vaultsteps.cpp
    export/wholepack.cpp
    export/zipcopy.cpp
    export/zipentries.cpp
    export/zipwriter.cpp
    verify/clusterlinks.cpp
    verify/clusterverdict.cpp
    verify/indexchecks.cpp
    verify/knownerrors.cpp
    verify/logfacts.cpp
    verify/loggederror.cpp
    verify/logreader.cpp
    verify/memberchecks.cpp
    verify/nodelog.cpp
    verify/rolechecks.cpp
    verify/startchecks.cpp
    import/applicationchecks.cpp
    import/differences.cpp
    import/filesettings.cpp
    import/homebalancer.cpp
    import/homechecks.cpp
    import/homedatabases.cpp
    import/homemembers.cpp
    import/homepurging.cpp
    import/importedhome.cpp
    import/homeroles.cpp
    import/homesettings.cpp
    import/importhomes.cpp
    import/peercomparison.cpp
    import/remainingchanges.cpp
    network/blockingsocket.cpp
    network/http.cpp
    remote/localtransport.cpp
    remote/remoteimport.cpp
    remote/hostshell.cpp
    remote/runfolder.cpp
    remote/sshconfig.cpp
    remote/processcalls.cpp
    remote/sshrefusal.cpp
    remote/sshtransport.cpp
    cluster/clusterinspector.cpp
    cluster/clustermonitor.cpp
    cluster/clusterstate.cpp
    cluster/diagnosis.cpp
    cluster/diagnosismarks.cpp
    cluster/eventclient.cpp
    cluster/testeventstep.cpp
    cluster/testeventrecorder.cpp
    cluster/hostchecks.cpp
    cluster/nodehistory.cpp
    cluster/remotelog.cpp
    cluster/serverconnection.cpp
    cluster/testevent.cpp
    cluster/teststream.cpp
    deploy/changereview.cpp
    deploy/deployment.cpp
    deploy/deploymentrecords.cpp
    deploy/deploymentrun.cpp
    deploy/indexowners.cpp
    deploy/folderphases.cpp
    deploy/localfolders.cpp
    deploy/nodeprogress.cpp
    deploy/pendingchanges.cpp
    deploy/progressmarks.cpp
    deploy/risk.cpp
    deploy/runidentity.cpp
    deploy/schedule.cpp
    deploy/schedulebuilder.cpp
    deploy/serverphases.cpp
    deploy/serverschedule.cpp
    deploy/undoschedule.cpp
    deploy/batches.cpp
    deploy/changephases.cpp
    deploy/reviewphases.cpp
)

# Each folder becomes a library das_<folder> that links the libraries of the folders listed before it.
# A test therefore builds only the folders that it needs.
set(folders ${sources})
list(TRANSFORM folders REPLACE "/.*" "")
list(REMOVE_DUPLICATES folders)
set(below Qt6::Core)
foreach(folder IN LISTS folders)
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
target_link_libraries(das_verify PRIVATE Qt6::Xml)
target_link_libraries(das_pack PUBLIC PkgConfig::LIBZIP PRIVATE PkgConfig::LIBARCHIVE)
target_link_libraries(das_change PRIVATE pugixml::pugixml)
target_link_libraries(das_export PRIVATE yaml-cpp)
target_link_libraries(das_network PRIVATE Qt6::Network)
target_link_libraries(das_cluster PRIVATE Qt6::Network)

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
add_subdirectory(probe)
add_subdirectory(sandbox)
