# The wizard is the only library that depends on Qt Widgets.
add_library(das_wizard STATIC
    connections/connectionpanel.cpp
    connections/connectionrows.cpp
    connections/connectionstatus.cpp
    connections/connectiontests.cpp
    databases/databasecreation.cpp
    databases/databaseedits.cpp
    databases/databasemodel.cpp
    databases/databasespage.cpp
    databases/databasetests.cpp
    databases/serverrows.cpp
    databases/sqlview.cpp
    deploy/bundlestarget.cpp
    deploy/clusterrun.cpp
    deploy/deploypage.cpp
    deploy/deploypanel.cpp
    deploy/deployrisks.cpp
    deploy/deploytarget.cpp
    deploy/deploytargets.cpp
    deploy/deviationlist.cpp
    deploy/foldertable.cpp
    deploy/historypage.cpp
    deploy/localdeploytarget.cpp
    deploy/interruptionmarker.cpp
    deploy/readinesspanel.cpp
    deploy/resultview.cpp
    deploy/servicerows.cpp
    deploy/sshdeploytarget.cpp
    deploy/undotarget.cpp
    deploymentsync/deploymentsyncpage.cpp
    diagram/accessiblediagram.cpp
    diagram/diagramexport.cpp
    diagram/diagrampainter.cpp
    diagram/diagramview.cpp
    diagram/plandrawing.cpp
    eventstore/eventstorepage.cpp
    eventstore/hadoophosts.cpp
    eventstore/hostsmodel.cpp
    eventstore/hostspanel.cpp
    look/appstyle.cpp
    look/colours.cpp
    look/controlpainter.cpp
    look/desktoplook.cpp
    look/grid.cpp
    look/icons.cpp
    nodes/accesspanel.cpp
    nodes/nodeactions.cpp
    nodes/nodecolumns.cpp
    nodes/nodedelegate.cpp
    nodes/nodeedits.cpp
    nodes/nodespage.cpp
    nodes/nodetable.cpp
    nodes/nodetablemodel.cpp
    nodes/rangeexpansion.cpp
    nodes/suggestions.cpp
    page/clustertasks.cpp
    page/dialogs.cpp
    page/planpage.cpp
    product/folderscanner.cpp
    product/missingjars.cpp
    product/packchoice.cpp
    product/packinspection.cpp
    product/packview.cpp
    review/changelist.cpp
    review/changesview.cpp
    review/changetexts.cpp
    review/changetree.cpp
    review/changetreemodel.cpp
    review/consequencesview.cpp
    review/diffview.cpp
    review/hostcheckrows.cpp
    review/hostissues.cpp
    review/interactiverun.cpp
    review/lossbox.cpp
    review/nodecheck.cpp
    review/passwordchange.cpp
    review/plannedchanges.cpp
    review/reviewdiffs.cpp
    review/reviewview.cpp
    review/worddiff.cpp
    security/keypairrows.cpp
    security/securityform.cpp
    security/securitypage.cpp
    session/clusterkeys.cpp
    session/deploymentstate.cpp
    session/generatedpasswords.cpp
    session/planrecovery.cpp
    session/plansession.cpp
    session/recentplans.cpp
    session/rememberedpasswords.cpp
    session/sandboxrun.cpp
    session/sessioninput.cpp
    session/startplan.cpp
    session/windowremedy.cpp
    start/importissues.cpp
    start/patternpicture.cpp
    start/productchoice.cpp
    start/productpage.cpp
    start/readclusterpopover.cpp
    start/startbuttons.cpp
    start/startpage.cpp
    steps/stepmodel.cpp
    steps/stepnames.cpp
    steps/stepstatus.cpp
    cluster/clusterpage.cpp
    cluster/clusterpanel.cpp
    cluster/detailrows.cpp
    cluster/livecluster.cpp
    cluster/verdictbar.cpp
    widgets/applogo.cpp
    widgets/celldelegate.cpp
    widgets/checklist.cpp
    widgets/chevronbutton.cpp
    widgets/chiprow.cpp
    widgets/choicecard.cpp
    widgets/controls.cpp
    widgets/elidedlabel.cpp
    widgets/emptystate.cpp
    widgets/fieldhelp.cpp
    widgets/fieldissue.cpp
    widgets/form.cpp
    widgets/formrow.cpp
    widgets/helppanel.cpp
    widgets/issuesview.cpp
    widgets/logdialog.cpp
    widgets/pagebody.cpp
    widgets/panel.cpp
    widgets/passwordfield.cpp
    widgets/pathlist.cpp
    widgets/plancelldelegate.cpp
    widgets/planissuelist.cpp
    widgets/plantable.cpp
    widgets/popover.cpp
    widgets/rememberpasswordcheckbox.cpp
    widgets/screenreader.cpp
    widgets/secondarylabel.cpp
    widgets/segmentbutton.cpp
    widgets/sidepanel.cpp
    widgets/statedelegate.cpp
    widgets/stateicon.cpp
    widgets/steplist.cpp
    widgets/wheelguard.cpp
    widgets/whybutton.cpp
    widgets/wrappingcheckbox.cpp
    widgets/wrappingrow.cpp
    window/pagetable.cpp
    window/pendingbar.cpp
    window/planfiles.cpp
    window/sandboxbanner.cpp
    window/setupwizard.cpp
    window/wizardactions.cpp
    window/wizardfooter.cpp
    window/wizardgeometry.cpp
    window/wizardpages.cpp
    window/wizardwindow.cpp
)
set_target_properties(das_wizard PROPERTIES UNITY_BUILD_BATCH_SIZE 56)
target_include_directories(das_wizard PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(das_wizard PUBLIC das_model das_sandbox das_keyring Qt6::Widgets PRIVATE das_options das_resources
                      Qt6::Concurrent Qt6::Svg)
target_precompile_headers(das_wizard PRIVATE ${DAS_COMMON_HEADERS} <QApplication> <QBoxLayout> <QLabel> <QPainter> <QWidget>)

# AUTOMOC passes all include paths to moc, which then parses Qt again for each header and needs a hundred times as long. moc writes
# an empty file for a header without Q_OBJECT. mocs.cpp includes all of its results, so that they are compiled together.
file(GLOB_RECURSE headers CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.h)
set(moc_includes "")
foreach(header IN LISTS headers)
    string(MAKE_C_IDENTIFIER ${header} name)
    add_custom_command(OUTPUT ${name}.moc DEPENDS ${header} VERBATIM
        COMMAND Qt6::moc --no-notes -f ${header} -o ${name}.moc ${CMAKE_CURRENT_SOURCE_DIR}/${header})
    target_sources(das_wizard PRIVATE ${name}.moc)
    string(APPEND moc_includes "#include \"${name}.moc\"\n")
endforeach()
file(CONFIGURE OUTPUT mocs.cpp CONTENT "${moc_includes}")
qt_generate_moc(widgets/screenreader.cpp screenreader.moc)
target_sources(das_wizard PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/mocs.cpp screenreader.moc)
target_include_directories(das_wizard PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
