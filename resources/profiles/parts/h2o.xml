<!-- Turns off the server of H2O, which the machine learner starts (facts: ports, machine learner). -->
<part>
    <file path="${product.configuration}/etc/h2o-config.xml" kind="xml" when="security.closeUnusedServers node.runsSpark" optional="true">
        <set id="closed.h2o" feature="spark" unset="true" at="/h2oSettings/property[@name='enabled']" value="false" trimmed="true"
             why="H2O reads and writes files without a sign-in. Only deep learning needs it"/>
    </file>
</part>
