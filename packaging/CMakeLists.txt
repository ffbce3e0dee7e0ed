# Installs the documentation and desktop files, and configures CPack. packaging/package.sh builds the Debian packages.
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON) # Packaging must not build the tests.
set(desktop ${CMAKE_CURRENT_SOURCE_DIR}/desktop)
set(CPACK_PACKAGE_CONTACT "DAS Setup maintainers <maintainers@das-setup.example>")

# These two files get the version and its date from the top CMakeLists.txt.
execute_process(COMMAND date -u -R -d ${DAS_RELEASE_DATE} OUTPUT_VARIABLE rfc_release_date OUTPUT_STRIP_TRAILING_WHITESPACE)
configure_file(debian/changelog.in changelog @ONLY)
set(metainfo io.github.das_setup.wizard.metainfo.xml)
configure_file(desktop/${metainfo}.in ${metainfo} @ONLY)

# The installed programs use the system's shared libraries, so they need no RPATH.
set_target_properties(das-setup das-setup-wizard PROPERTIES INSTALL_RPATH "")

# das_install_gz(FOLDER COMPONENT FILE...) installs gzip-compressed copies of the files into FOLDER. The copies contain
# no file name or timestamp, so the packages are reproducible.
function(das_install_gz folder component)
    foreach(file IN LISTS ARGN)
        get_filename_component(name ${file} NAME)
        set(compressed ${CMAKE_CURRENT_BINARY_DIR}/${component}/${name}.gz)
        install(CODE "
            file(MAKE_DIRECTORY [[${CMAKE_CURRENT_BINARY_DIR}/${component}]])
            execute_process(COMMAND gzip -9nc INPUT_FILE [[${file}]] OUTPUT_FILE [[${compressed}]] COMMAND_ERROR_IS_FATAL ANY)"
            COMPONENT ${component})
        install(FILES ${compressed} DESTINATION ${folder} COMPONENT ${component})
    endforeach()
endfunction()

foreach(program das-setup das-setup-wizard)
    install(FILES debian/copyright DESTINATION share/doc/${program} COMPONENT ${program})
    das_install_gz(share/doc/${program} ${program} ${CMAKE_CURRENT_BINARY_DIR}/changelog)
    das_install_gz(share/man/man1 ${program} ${DAS_DOCS_DIR}/${program}.1)
    install(FILES ${DAS_DOCS_DIR}/${program} DESTINATION share/bash-completion/completions COMPONENT ${program})
    install(FILES ${DAS_DOCS_DIR}/_${program} DESTINATION share/zsh/vendor-completions COMPONENT ${program})
    install(FILES ${DAS_DOCS_DIR}/${program}.fish DESTINATION share/fish/vendor_completions.d COMPONENT ${program})
endforeach()

install(DIRECTORY ${PROJECT_SOURCE_DIR}/resources/guide ${PROJECT_SOURCE_DIR}/resources/facts
        DESTINATION share/doc/das-setup COMPONENT das-setup)

install(FILES ${desktop}/das-setup-wizard.desktop DESTINATION share/applications COMPONENT das-setup-wizard)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${metainfo} DESTINATION share/metainfo COMPONENT das-setup-wizard)
install(FILES ${desktop}/das-setup-wizard.xml DESTINATION share/mime/packages COMPONENT das-setup-wizard)
install(FILES ${PROJECT_SOURCE_DIR}/resources/appicon/das-setup-wizard.svg
        DESTINATION share/icons/hicolor/scalable/apps COMPONENT das-setup-wizard)
install(FILES ${desktop}/das-setup-wizard-symbolic.svg
        DESTINATION share/icons/hicolor/symbolic/apps COMPONENT das-setup-wizard)

set(CPACK_PACKAGE_VENDOR "The DAS Setup authors")
set(CPACK_RESOURCE_FILE_LICENSE ${PROJECT_SOURCE_DIR}/LICENSE)
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR}/packages)
set(CPACK_COMPONENTS_ALL das-setup das-setup-wizard)
set(CPACK_STRIP_FILES ON)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "set up clusters of WSO2 DAS and EI Analytics")
set(common_description
"DAS Setup configures a cluster of WSO2 Data Analytics Server, or of the
analytics of other WSO2 products. It checks the plan of the cluster, tests its
connections, shows every line that will change, and deploys over SSH or
creates a bundle for each node.")

set(CPACK_DEBIAN_DAS-SETUP_PACKAGE_NAME das-setup)
# The first cluster needs Java for the test of the JDBC driver, and Maven to download that driver.
# OpenSSH reaches the nodes. The Qt SQL driver is needed to test connections to PostgreSQL.
set(CPACK_DEBIAN_DAS-SETUP_PACKAGE_RECOMMENDS "default-jre-headless, maven, openssh-client, libqt6sql6-psql, subversion")
# The sandbox needs Subversion and MariaDB. apt would remove a MySQL server to install a recommended MariaDB, so that is only suggested.
# Unlike the full MariaDB packages, the "-core" packages install no system service.
set(CPACK_DEBIAN_DAS-SETUP_PACKAGE_SUGGESTS "das-setup-wizard, libsecret-1-0, mariadb-client-core, mariadb-server-core")
set(CPACK_DEBIAN_DAS-SETUP_PACKAGE_CONTROL_EXTRA ${CMAKE_CURRENT_SOURCE_DIR}/debian/preinst ${CMAKE_CURRENT_SOURCE_DIR}/debian/postinst)
set(CPACK_DEBIAN_DAS-SETUP_DESCRIPTION "${common_description}

This package contains the command line, which needs no display.")

set(CPACK_DEBIAN_DAS-SETUP-WIZARD_PACKAGE_NAME das-setup-wizard)
set(CPACK_DEBIAN_DAS-SETUP-WIZARD_PACKAGE_DEPENDS "das-setup (= ${PROJECT_VERSION})") # That package contains the helper programs.
# These packages are only recommended, because the wizard runs without them. It loads libsecret only to use the keyring,
# and without qt6-wayland it shows its window through Xwayland.
set(CPACK_DEBIAN_DAS-SETUP-WIZARD_PACKAGE_RECOMMENDS "libsecret-1-0, qt6-translations-l10n, qt6-wayland")
set(CPACK_DEBIAN_DAS-SETUP-WIZARD_DESCRIPTION "${common_description}

This package contains the wizard for the desktop.")
include(CPack)
