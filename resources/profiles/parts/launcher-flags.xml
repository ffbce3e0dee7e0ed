<!-- DAS 3.0.0 has no -dashboardNode option, so this part writes the equivalent -D flags into the
     launcher script (facts: launcher, flags). If the product pack has no launcher script, the start
     command passes the flags instead. -->
<part>
    <file path="${product.launcher}" kind="shell" when="node.needsLauncherFlags" optional="true">
        <java-option id="launcher.flag" at="-D${item.name}" value="true" for-each="launcher.flags"
                     why="A dashboard node runs no receivers, analyzers or indexers"/>
    </file>
</part>
