# What every program knows of probes.
add_library(das_probe STATIC
    preparedatabases.cpp
    probe.cpp
    proberunner.cpp
    probescope.cpp
    probestate.cpp
    services.cpp
)
target_link_libraries(das_probe PUBLIC das_model PRIVATE das_options Qt6::Concurrent)
target_precompile_headers(das_probe REUSE_FROM das_support)

# Talks to the services.
pkg_check_modules(LIBMARIADB REQUIRED IMPORTED_TARGET libmariadb)
pkg_check_modules(LIBSVN_RA REQUIRED IMPORTED_TARGET libsvn_ra)
add_subdirectory(hadoop/wire)

add_library(das_services STATIC
    blocking.cpp
    clockdifference.cpp
    hostaddress.cpp
    probecatalog.cpp
    probesocket.cpp
    relay.cpp
    databases/databasecheck.cpp
    databases/databaseplaces.cpp
    databases/databaseprobe.cpp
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
    mysql/mysqlcreation.cpp
    mysql/mysqldriver.cpp
    mysql/mysqlgrants.cpp
    mysql/mysqlgreeting.cpp
    mysql/mysqlprobe.cpp
    mysql/mysqlreader.cpp
    mysql/mysqlserver.cpp
    mysql/mysqlsession.cpp
    mysql/mysqlsettings.cpp
    mysql/mysqlsignin.cpp
    mysql/mysqltls.cpp
    postgresql/postgrescreation.cpp
    postgresql/postgresprobe.cpp
    postgresql/postgresreader.cpp
    postgresql/postgresrelay.cpp
    postgresql/postgresserver.cpp
    postgresql/postgressignin.cpp
    sql/sqlclient.cpp
    sqlserver/sqlserverprobe.cpp
    svn/svnauth.cpp
    svn/svnhandshake.cpp
    svn/svnprobe.cpp
    svn/svnsession.cpp
    svn/svntunnel.cpp
    svn/svnurl.cpp
)
# The pkg-config file of libsvn_subr names the development files of libraries that only it needs.
target_link_libraries(das_services PUBLIC das_probe PRIVATE das_options das_wire das_zookeeper
                      Qt6::Network PkgConfig::LIBMARIADB PkgConfig::LIBSVN_RA svn_subr-1)
target_precompile_headers(das_services PRIVATE
    <QByteArray> <QCoreApplication> <QHash> <QList> <QString> <QStringList> <algorithm> <functional> <memory> <optional>)

das_add_plugin(das-setup das-services servicesplugin.cpp das_services)

# The helper program that the plugin starts for Qt SQL.
add_executable(das-sql sql/sqlmain.cpp)
target_include_directories(das-sql PRIVATE ..)
target_link_libraries(das-sql PRIVATE Qt6::Sql das_options)
das_add_helper(das-setup das-sql)

# Tries the plan's own JDBC driver where Java is found; without a JDK here that test is left out.
find_package(Java 1.8 QUIET COMPONENTS Development)
if(Java_FOUND)
    set(folder ${PROJECT_BINARY_DIR}/${DAS_PLUGIN_DIR})
    add_custom_command(OUTPUT ${folder}/DasSetupJdbc.class DEPENDS jdbc/DasSetupJdbc.java
        COMMAND ${Java_JAVAC_EXECUTABLE} --release 8 -Xlint:-options -g:none -d ${folder} ${CMAKE_CURRENT_SOURCE_DIR}/jdbc/DasSetupJdbc.java)
    add_custom_target(das_jdbc DEPENDS ${folder}/DasSetupJdbc.class)
    add_dependencies(das_plugins das_jdbc)
    install(FILES ${folder}/DasSetupJdbc.class DESTINATION ${DAS_PLUGIN_DIR} COMPONENT das-setup)
endif()
