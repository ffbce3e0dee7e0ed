add_subdirectory(hadoop/wire)

add_library(das_services STATIC
    assessreadiness.cpp
    blocking.cpp
    checkid.cpp
    clockdifference.cpp
    foundvalues.cpp
    hostaddress.cpp
    nodenames.cpp
    preparedatabases.cpp
    probe.cpp
    probecatalog.cpp
    probefacts.cpp
    proberunner.cpp
    probescope.cpp
    probesocket.cpp
    probestate.cpp
    relay.cpp
    testresults.cpp
    trypasswords.cpp
    databases/administrator.cpp
    databases/databasecheck.cpp
    databases/databasefixes.cpp
    databases/databasehosts.cpp
    databases/databaseprobe.cpp
    databases/databasetls.cpp
    databases/nodedrivers.cpp
    databases/preparation.cpp
    hadoop/hadooprpc.cpp
    hadoop/hbaseprobe.cpp
    hadoop/hbaseregistry.cpp
    hadoop/hbaseznodes.cpp
    hadoop/hdfsprobe.cpp
    hadoop/namenode.cpp
    hadoop/zookeeperhandshake.cpp
    hadoop/zookeeperprobe.cpp
    hadoop/zookeepersession.cpp
    hosts/hostsprobe.cpp
    hosts/localports.cpp
    jdbc/jdbcclient.cpp
    jdbc/jdbchelper.cpp
    jdbc/nodesignin.cpp
    mysql/mysqlcharactersets.cpp
    mysql/mysqlcreation.cpp
    mysql/mysqldriver.cpp
    mysql/mysqlgrants.cpp
    mysql/mysqlgreeting.cpp
    mysql/mysqlping.cpp
    mysql/mysqlprobe.cpp
    mysql/mysqlreader.cpp
    mysql/mysqlserver.cpp
    mysql/mysqlsession.cpp
    mysql/mysqlsettings.cpp
    mysql/mysqlsignin.cpp
    mysql/mysqltls.cpp
    mysql/mysqlwrites.cpp
    postgresql/postgrescreation.cpp
    postgresql/postgresprobe.cpp
    postgresql/postgresreader.cpp
    postgresql/postgresrelay.cpp
    postgresql/postgresserver.cpp
    postgresql/postgressignin.cpp
    postgresql/postgreswrites.cpp
    sql/sqlclient.cpp
    svn/svnauth.cpp
    svn/svnhandshake.cpp
    svn/svnprobe.cpp
    svn/svnsession.cpp
    svn/svntunnel.cpp
    svn/svnurl.cpp
)
add_library(das_svn INTERFACE IMPORTED)
target_include_directories(das_svn INTERFACE ${SVN_INCLUDE_DIR})
target_link_libraries(das_svn INTERFACE ${SVN_RA_LIBRARY} ${SVN_SUBR_LIBRARY} PkgConfig::APR-1 PkgConfig::APR-UTIL-1)
target_link_libraries(das_services
    PUBLIC das_support das_plan das_profile das_pack das_network das_change das_drawing das_prerequisites
    PRIVATE das_rules das_options das_wire das_zookeeper Qt6::Concurrent Qt6::Network PkgConfig::LIBMARIADB das_svn)
# The macros that libsvn_ra requires rule out the precompiled header of das_support, and a single object gains nothing from its own.
if(NOT CMAKE_UNITY_BUILD)
    target_precompile_headers(das_services PRIVATE ${DAS_COMMON_HEADERS})
endif()

# Helper programs such as das-sql are installed in libexec. The build tree mirrors that layout, so the path from das-setup to its helpers is the same in both.
set(helper_install_dir ${CMAKE_INSTALL_LIBEXECDIR}/das-setup)
file(RELATIVE_PATH helper_relative_dir ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBEXECDIR}/das-setup)
cmake_path(SET helper_build_dir NORMALIZE ${PROJECT_BINARY_DIR}/app/${helper_relative_dir})
set_source_files_properties(blocking.cpp PROPERTIES COMPILE_DEFINITIONS DAS_HELPER_FOLDER="${helper_relative_dir}")

# das-sql runs the Qt SQL drivers in a separate process, so that DAS Setup can kill the process if a driver hangs.
add_executable(das-sql sql/sqlmain.cpp)
target_include_directories(das-sql PRIVATE ${PROJECT_SOURCE_DIR}/model)
target_link_libraries(das-sql PRIVATE Qt6::Sql das_options)
target_precompile_headers(das-sql REUSE_FROM das_support)
set_target_properties(das-sql PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${helper_build_dir} INSTALL_RPATH "")
add_dependencies(das_services das-sql)
install(TARGETS das-sql DESTINATION ${helper_install_dir} COMPONENT das-setup)

# The Java helper DasSetupJdbc tests the JDBC driver of the plan. Without a JDK at build time, DAS Setup omits that test.
find_package(Java 1.8 QUIET COMPONENTS Development)
if(Java_FOUND)
    # The helper must run on the nodes' Java 8. The compiler of that version lacks the option --release, and does not need it.
    set(java_options -Xlint:-options -g:none)
    if(Java_VERSION VERSION_GREATER_EQUAL 9)
        list(APPEND java_options --release 8)
    endif()
    add_custom_command(OUTPUT ${helper_build_dir}/DasSetupJdbc.class DEPENDS jdbc/DasSetupJdbc.java
        COMMAND ${Java_JAVAC_EXECUTABLE} ${java_options} -d ${helper_build_dir} ${CMAKE_CURRENT_SOURCE_DIR}/jdbc/DasSetupJdbc.java)
    add_custom_target(das_jdbc DEPENDS ${helper_build_dir}/DasSetupJdbc.class)
    add_dependencies(das_services das_jdbc)
    install(FILES ${helper_build_dir}/DasSetupJdbc.class DESTINATION ${helper_install_dir} COMPONENT das-setup)
endif()
