das_add_model_library(support
    fileio.cpp
    folderpaths.cpp
    languages.cpp
    log.cpp
    oneline.cpp
    posixfile.cpp
    process.cpp
    processcalls.cpp
    result.cpp
    sha256.cpp
    shellquote.cpp
    state.cpp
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
    databasesettings.cpp
    databasetypes.cpp
    databaseurls.cpp
    hdfs.cpp
    hostandport.cpp
    hostnames.cpp
    hostsettings.cpp
    issue.cpp
    jsontree.cpp
    knownjars.cpp
    otherclusters.cpp
    planjson.cpp
    planjsonwriter.cpp
    planmigration.cpp
    planpaths.cpp
    planvalues.cpp
    pooloptions.cpp
    productfamily.cpp
    sampleplan.cpp
    secrets.cpp
    secretsfile.cpp
    securitysettings.cpp
    senturls.cpp
    serverlists.cpp
    settingform.cpp
    settings.cpp
    sparklinks.cpp
    sshvalues.cpp
    storedplan.cpp
    timezones.cpp
    tlspolicy.cpp
    urlcredentials.cpp
    urloptions.cpp
    zookeeper.cpp
)
target_link_libraries(das_plan PUBLIC das_support)
if(DAS_SANITIZE MATCHES "undefined")
    # RapidJSON 1.1.0 triggers the undefined-behaviour sanitizer in its own code, for example by adding an offset to
    # the null pointer of an empty stack.
    set_source_files_properties(plan/jsontree.cpp plan/planjsonwriter.cpp PROPERTIES
        COMPILE_OPTIONS -fno-sanitize=undefined SKIP_PRECOMPILE_HEADERS ON)
endif()

das_add_model_library(document
    jsonedit.cpp
    planedit.cpp
    propertiesedit.cpp
    secretvalues.cpp
    shelledit.cpp
    shellwords.cpp
    sourcetext.cpp
    textlines.cpp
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
    laterfiles.cpp
    packarchive.cpp
    packfiles.cpp
    packinspection.cpp
    packproduct.cpp
    packsource.cpp
    partialhome.cpp
    signingkey.cpp
    unpack.cpp
    vaultinspection.cpp
    ziparchive.cpp
    zippack.cpp
)
target_link_libraries(das_pack
    PUBLIC das_support das_plan das_document das_profile PkgConfig::LIBZIP
    PRIVATE das_resources PkgConfig::LIBARCHIVE PkgConfig::LIBCRYPTO)

das_add_model_library(network
    blockingsocket.cpp
    http.cpp
)
target_link_libraries(das_network PUBLIC das_support PRIVATE Qt6::Network)
