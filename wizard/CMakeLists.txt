find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg)

set(CMAKE_AUTOMOC ON)

# The only user of Widgets.
add_library(das_wizard STATIC
    connections/connectionpanel.cpp
    connections/connectionresults.cpp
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
    deploy/ansibletarget.cpp
    deploy/backupsmodel.cpp
    deploy/backupstarget.cpp
    deploy/bundlestarget.cpp
    deploy/deploymodel.cpp
    deploy/deploypage.cpp
    deploy/deploypanel.cpp
    deploy/deploypasswords.cpp
    deploy/deploytarget.cpp
    deploy/deploytargets.cpp
    deploy/foldertarget.cpp
    deploy/foundbackups.cpp
    deploy/homerestore.cpp
    deploy/homereviews.cpp
    deploy/homestarget.cpp
    deploy/nodecheckrun.cpp
    deploy/rolloutfields.cpp
    deploy/rolloutmarker.cpp
    deploy/rolloutmodel.cpp
    deploy/rollouttarget.cpp
    deploymentsync/deploymentsyncpage.cpp
    diagram/diagramexport.cpp
    diagram/diagrampainter.cpp
    diagram/diagramscene.cpp
    diagram/diagramtoolbar.cpp
    diagram/diagramview.cpp
    diagram/selectionpanel.cpp
    diagram/topologypage.cpp
    diagram/topologytableview.cpp
    eventstore/eventstorepage.cpp
    eventstore/hadoophosts.cpp
    eventstore/hostsmodel.cpp
    eventstore/hostspanel.cpp
    look/appstyle.cpp
    look/colours.cpp
    look/desktoplook.cpp
    look/fontconfiguration.cpp
    look/grid.cpp
    look/icons.cpp
    nodes/addrangepopover.cpp
    nodes/nodeactions.cpp
    nodes/nodecolumns.cpp
    nodes/nodedelegate.cpp
    nodes/nodeedits.cpp
    nodes/nodepaste.cpp
    nodes/nodespage.cpp
    nodes/nodetable.cpp
    nodes/nodetablemodel.cpp
    nodes/pastepopover.cpp
    nodes/rangeexpansion.cpp
    nodes/suggestions.cpp
    page/dialogs.cpp
    page/planpage.cpp
    product/homewatch.cpp
    product/jarbutton.cpp
    product/packchoice.cpp
    product/packinspection.cpp
    product/packview.cpp
    review/changesjob.cpp
    review/changespage.cpp
    review/changetree.cpp
    review/changetreemodel.cpp
    review/diffview.cpp
    review/plannedchanges.cpp
    review/sharedtexts.cpp
    review/worddiff.cpp
    runbook/commandblock.cpp
    runbook/runbookpage.cpp
    runbook/steprow.cpp
    session/deploymentstate.cpp
    session/derivedvalues.cpp
    session/planrecovery.cpp
    session/plansession.cpp
    session/recentplans.cpp
    session/rememberedpasswords.cpp
    session/startplan.cpp
    start/importissues.cpp
    start/patternpicture.cpp
    start/productchoice.cpp
    start/readclusterpopover.cpp
    start/startpage.cpp
    steps/stepmodel.cpp
    steps/stepnames.cpp
    steps/stepstatus.cpp
    verify/causesview.cpp
    verify/clusteraccess.cpp
    verify/clusterlogs.cpp
    verify/clusterstate.cpp
    verify/fetchedlogs.cpp
    verify/logsjob.cpp
    verify/logssummary.cpp
    verify/logrows.cpp
    verify/verifypage.cpp
    widgets/celldelegate.cpp
    widgets/chevronbutton.cpp
    widgets/choicecard.cpp
    widgets/contentarea.cpp
    widgets/controls.cpp
    widgets/elidedlabel.cpp
    widgets/emptystate.cpp
    widgets/fieldhelp.cpp
    widgets/fieldissue.cpp
    widgets/form.cpp
    widgets/formrow.cpp
    widgets/issuepanel.cpp
    widgets/issuestrip.cpp
    widgets/issuesview.cpp
    widgets/pagebody.cpp
    widgets/panel.cpp
    widgets/passwordfield.cpp
    widgets/pathlist.cpp
    widgets/plantable.cpp
    widgets/popover.cpp
    widgets/reader.cpp
    widgets/remembercheck.cpp
    widgets/screenreader.cpp
    widgets/secondarylabel.cpp
    widgets/sidepanel.cpp
    widgets/statedelegate.cpp
    widgets/stateicon.cpp
    widgets/steplist.cpp
    widgets/toolrow.cpp
    widgets/whybutton.cpp
    widgets/wrappingrow.cpp
    window/allissues.cpp
    window/pagetable.cpp
    window/planfiles.cpp
    window/setupwizard.cpp
    window/wizardactions.cpp
    window/wizardfooter.cpp
    window/wizardframe.cpp
    window/wizardpages.cpp
    window/wizardwindow.cpp
)
target_include_directories(das_wizard PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(das_wizard PUBLIC das_probe das_keyring Qt6::Widgets PRIVATE das_options das_resources
                      Qt6::Concurrent Qt6::Svg)
find_package(Fontconfig REQUIRED GLOBAL)
target_link_libraries(das_wizard PRIVATE Fontconfig::Fontconfig)
target_compile_definitions(das_wizard PRIVATE DAS_FONTCONFIG)
add_dependencies(das_wizard das_plugins)
target_precompile_headers(das_wizard PRIVATE
    <QApplication> <QBoxLayout> <QHash> <QLabel> <QList> <QPainter> <QString> <QStringList> <QWidget>
    <algorithm> <functional> <memory> <optional>)
