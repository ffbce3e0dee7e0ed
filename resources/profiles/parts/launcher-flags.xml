<!-- DAS 3.0.0 has no -dashboardNode: the flags that later versions give it stand in the launcher (facts: launcher, flags).
     A pack without launchers is fine: the start line then carries the flags. -->
<part>
    <file path="${product.launcher}" kind="shell" when="node.needsLauncherFlags" optional="true">
        <java-option id="launcher.flag" at="-D${item.name}" value="true" for-each="launcher.flags"
                     why="A dashboard node runs no receivers, analyzers or indexers"/>
    </file>
</part>
