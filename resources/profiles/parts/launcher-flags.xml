<!-- DAS 3.0.0 has no -dashboardNode option, so this rule writes the equivalent -D flags into the
     start script (facts: launcher, flags). If DAS Setup has no copy of that script, the flags are
     added to the node's start command instead. -->
<part>
    <file path="${product.launcher}" kind="shell" when="node.needsLauncherFlags" optional="true">
        <java-option id="launcher.flag" at="-D${item.name}" value="true" for-each="launcher.flags"
                     why="A dashboard node runs no receivers, analyzers or indexers"/>
    </file>
</part>
