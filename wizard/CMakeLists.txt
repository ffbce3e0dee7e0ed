# The window's two libraries are the only ones that depend on Qt Widgets.

# das_configure_window_library(LIBRARY FOLDER...) sets up LIBRARY, whose sources are in the given folders.
function(das_configure_window_library library)
    set_target_properties(${library} PROPERTIES UNITY_BUILD_BATCH_SIZE 56)
    target_include_directories(${library} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
    target_link_libraries(${library} PUBLIC Qt6::Concurrent PRIVATE das_options das_resources Qt6::Svg)

    # AUTOMOC passes all include paths to moc, which then parses Qt again for each header and needs a hundred times as long. moc writes
    # an empty file for a header without Q_OBJECT. One source includes all of its results, so that they are compiled together.
    list(TRANSFORM ARGN APPEND /*.h OUTPUT_VARIABLE patterns)
    file(GLOB_RECURSE headers CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${patterns})
    set(moc_includes "")
    foreach(header IN LISTS headers)
        string(MAKE_C_IDENTIFIER ${header} name)
        add_custom_command(OUTPUT ${name}.moc DEPENDS ${header} VERBATIM
            COMMAND Qt6::moc --no-notes -f ${header} -o ${name}.moc ${CMAKE_CURRENT_SOURCE_DIR}/${header})
        target_sources(${library} PRIVATE ${name}.moc)
        string(APPEND moc_includes "#include \"${name}.moc\"\n")
    endforeach()
    file(CONFIGURE OUTPUT ${library}_mocs.cpp CONTENT "${moc_includes}")
    target_sources(${library} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${library}_mocs.cpp)
endfunction()

add_library(das_wizard_setup STATIC
    frame/connections/connectionpanel.cpp
    frame/connections/connectionrows.cpp
    frame/connections/connectionstatus.cpp
    frame/look/appstyle.cpp
    frame/look/colours.cpp
    frame/look/controlpainter.cpp
    frame/look/desktoplook.cpp
    frame/look/grid.cpp
    frame/look/icons.cpp
    frame/page/clustertasks.cpp
    frame/page/dialogs.cpp
    frame/page/interruptionmarker.cpp
    frame/page/planpage.cpp
    frame/session/background.cpp
    frame/session/clusterkeys.cpp
    frame/session/connectionproblems.cpp
    frame/session/connectiontests.cpp
    frame/session/deploymentstate.cpp
    frame/session/filewatcher.cpp
    frame/session/fixinwindow.cpp
    frame/session/folderscanner.cpp
    frame/session/foundvalueentry.cpp
    frame/session/generatedpasswords.cpp
    frame/session/inspectedfiles.cpp
    frame/session/planissues.cpp
    frame/session/planmove.cpp
    frame/session/planrecovery.cpp
    frame/session/plansession.cpp
    frame/session/recentplans.cpp
    frame/session/rememberedpasswords.cpp
    frame/session/sandboxrun.cpp
    frame/session/sessioninput.cpp
    frame/session/sessionpasswords.cpp
    frame/session/signinguard.cpp
    frame/session/startplan.cpp
    frame/session/visitedsteps.cpp
    frame/steps/servicestatus.cpp
    frame/steps/stepmodel.cpp
    frame/steps/stepnames.cpp
    frame/steps/stepstatus.cpp
    frame/widgets/applogo.cpp
    frame/widgets/celldelegate.cpp
    frame/widgets/checklist.cpp
    frame/widgets/chevronbutton.cpp
    frame/widgets/chiprow.cpp
    frame/widgets/choicecard.cpp
    frame/widgets/controls.cpp
    frame/widgets/edges.cpp
    frame/widgets/elidedlabel.cpp
    frame/widgets/emptystate.cpp
    frame/widgets/fieldhelp.cpp
    frame/widgets/fieldissue.cpp
    frame/widgets/form.cpp
    frame/widgets/formrow.cpp
    frame/widgets/helppanel.cpp
    frame/widgets/inputbar.cpp
    frame/widgets/inputfilter.cpp
    frame/widgets/inputguard.cpp
    frame/widgets/logdialog.cpp
    frame/widgets/pagebody.cpp
    frame/widgets/panel.cpp
    frame/widgets/passwordfield.cpp
    frame/widgets/pathlist.cpp
    frame/widgets/plancelldelegate.cpp
    frame/widgets/planissuelist.cpp
    frame/widgets/plantable.cpp
    frame/widgets/popover.cpp
    frame/widgets/rememberpasswordcheckbox.cpp
    frame/widgets/screenreader.cpp
    frame/widgets/secondarylabel.cpp
    frame/widgets/segmentbutton.cpp
    frame/widgets/sidepanel.cpp
    frame/widgets/statedelegate.cpp
    frame/widgets/stateicon.cpp
    frame/widgets/steplist.cpp
    frame/widgets/wrappingcheckbox.cpp
    frame/widgets/wrappingrow.cpp
    frame/window/pendingbar.cpp
    frame/window/planfiles.cpp
    frame/window/sandboxbanner.cpp
    frame/window/setupwizard.cpp
    frame/window/startbuttons.cpp
    frame/window/startpage.cpp
    frame/window/wizardactions.cpp
    frame/window/wizardfooter.cpp
    frame/window/wizardgeometry.cpp
    frame/window/wizardpages.cpp
    frame/window/wizardwindow.cpp
    setup/databases/databasecreation.cpp
    setup/databases/databaseedits.cpp
    setup/databases/databaseinput.cpp
    setup/databases/databasemodel.cpp
    setup/databases/databasespage.cpp
    setup/databases/databasetests.cpp
    setup/databases/serverrows.cpp
    setup/databases/sqlview.cpp
    setup/deploy/bundlestarget.cpp
    setup/deploy/causelist.cpp
    setup/deploy/costview.cpp
    setup/deploy/deploypage.cpp
    setup/deploy/deploypanel.cpp
    setup/deploy/deployrisks.cpp
    setup/deploy/deployrun.cpp
    setup/deploy/deploytarget.cpp
    setup/deploy/deploymethodchooser.cpp
    setup/deploy/deviationlist.cpp
    setup/deploy/folderchoice.cpp
    setup/deploy/folderfield.cpp
    setup/deploy/foldertable.cpp
    setup/deploy/localdeploytarget.cpp
    setup/deploy/mainbutton.cpp
    setup/deploy/missingview.cpp
    setup/deploy/networkpanel.cpp
    setup/deploy/readinesspanel.cpp
    setup/deploy/resultview.cpp
    setup/deploy/reviewarea.cpp
    setup/deploy/runtarget.cpp
    setup/deploy/sentfiles.cpp
    setup/deploy/servicerows.cpp
    setup/deploymentsync/deploymentsyncpage.cpp
    setup/diagram/accessiblediagram.cpp
    setup/diagram/diagramexport.cpp
    setup/diagram/diagrampainter.cpp
    setup/diagram/diagramview.cpp
    setup/diagram/exportlinks.cpp
    setup/diagram/plandrawing.cpp
    setup/eventstore/eventstoreinput.cpp
    setup/eventstore/eventstorepage.cpp
    setup/eventstore/hadoophosts.cpp
    setup/eventstore/hostsmodel.cpp
    setup/eventstore/hostspanel.cpp
    setup/nodes/nodeactions.cpp
    setup/nodes/nodecolumns.cpp
    setup/nodes/nodedelegate.cpp
    setup/nodes/nodeedits.cpp
    setup/nodes/nodeinput.cpp
    setup/nodes/nodespage.cpp
    setup/nodes/nodetable.cpp
    setup/nodes/nodetablemodel.cpp
    setup/nodes/rangeexpansion.cpp
    setup/nodes/suggestions.cpp
    setup/product/missingjars.cpp
    setup/product/packchoice.cpp
    setup/product/packinspection.cpp
    setup/product/packview.cpp
    setup/product/patternpicture.cpp
    setup/product/productchoice.cpp
    setup/product/productpage.cpp
    setup/changes/changesview.cpp
    setup/changes/changetexts.cpp
    setup/changes/changetree.cpp
    setup/changes/changetreemodel.cpp
    setup/changes/consequencesview.cpp
    setup/changes/diffview.cpp
    setup/changes/interactiverun.cpp
    setup/changes/lossbox.cpp
    setup/changes/passwordchange.cpp
    setup/changes/plannedchanges.cpp
    setup/changes/reviewdiffs.cpp
    setup/changes/reviewtabs.cpp
    setup/changes/reviewview.cpp
    setup/changes/summaryview.cpp
    setup/changes/worddiff.cpp
    setup/security/keypairrows.cpp
    setup/security/savedpasswordchange.cpp
    setup/security/securitypage.cpp
    setup/window/setuppages.cpp
)
das_configure_window_library(das_wizard_setup frame setup)
target_link_libraries(das_wizard_setup PUBLIC das_model_setup das_sandbox das_keyring Qt6::Widgets)
target_precompile_headers(das_wizard_setup PRIVATE ${DAS_COMMON_HEADERS} <QApplication> <QBoxLayout> <QLabel> <QPainter> <QWidget>)
qt_generate_moc(frame/widgets/screenreader.cpp screenreader.moc)
target_sources(das_wizard_setup PRIVATE screenreader.moc)

add_library(das_wizard_operate STATIC
    operate/cluster/addressview.cpp
    operate/cluster/clusterpage.cpp
    operate/cluster/clusterpanel.cpp
    operate/cluster/detailrows.cpp
    operate/cluster/livecluster.cpp
    operate/cluster/verdictbar.cpp
    operate/history/historypage.cpp
    operate/history/undotarget.cpp
    operate/import/importcard.cpp
    operate/import/importissues.cpp
    operate/import/importpanel.cpp
    operate/import/readclusterpopover.cpp
    operate/ssh/checkednodespage.cpp
    operate/ssh/hostaccess.cpp
    operate/ssh/hostcheckrows.cpp
    operate/ssh/hostissues.cpp
    operate/ssh/nodecheck.cpp
    operate/ssh/sshdeploytarget.cpp
    operate/window/operations.cpp
)
das_configure_window_library(das_wizard_operate operate)
target_link_libraries(das_wizard_operate PUBLIC das_wizard_setup das_model_operate)
target_precompile_headers(das_wizard_operate REUSE_FROM das_wizard_setup)
