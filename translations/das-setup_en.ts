<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>das</name>
    <message numerus="yes">
        <source>%n nodes configured, but the database driver is missing</source>
        <translation>
            <numerusform>%n node configured, but the database driver is missing</numerusform>
            <numerusform>%n nodes configured, but the database driver is missing</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (likewise for %n more servers)</source>
        <translation>
            <numerusform>%1 (likewise for %n more server)</numerusform>
            <numerusform>%1 (likewise for %n more servers)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have %1.</source>
        <translation>
            <numerusform>%n other node has %1.</numerusform>
            <numerusform>%n other nodes have %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes are in %1.</source>
        <translation>
            <numerusform>%n other node is in %1.</numerusform>
            <numerusform>%n other nodes are in %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have the default.</source>
        <translation>
            <numerusform>%n other node has the default.</numerusform>
            <numerusform>%n other nodes have the default.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Other nodes have %n roles.</source>
        <translation>
            <numerusform>Other nodes have %n role.</numerusform>
            <numerusform>Other nodes have %n roles.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n other nodes</source>
        <translation>
            <numerusform>and %n other node</numerusform>
            <numerusform>and %n other nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n Spark masters</source>
        <translation>
            <numerusform>%n Spark master</numerusform>
            <numerusform>%n Spark masters</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Events are deleted after %n days</source>
        <translation>
            <numerusform>Events are deleted after %n day</numerusform>
            <numerusform>Events are deleted after %n days</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source> (at least %n times)</source>
        <translation>
            <numerusform> (at least %n time)</numerusform>
            <numerusform> (at least %n times)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n unknown host key. Trust it?</numerusform>
            <numerusform>%n unknown host keys. Trust them?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>created the tables of %n database</numerusform>
            <numerusform>created the tables of %n databases</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n node is not in the plan. Stop its server and restore the original files?</numerusform>
            <numerusform>%n nodes are not in the plan. Stop their servers and restore the original files?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>Sign in to %n more host of the cluster?</numerusform>
            <numerusform>Sign in to %n more hosts of the cluster?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n warning</numerusform>
            <numerusform>%n warnings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>All %n nodes are running.</source>
        <translation>
            <numerusform>The node is running.</numerusform>
            <numerusform>All %n nodes are running.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes are running.</source>
        <translation>
            <numerusform>%n of %1 nodes is running.</numerusform>
            <numerusform>%n of %1 nodes are running.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n errors.</source>
        <translation>
            <numerusform>There is %n error.</numerusform>
            <numerusform>There are %n errors.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n warnings.</source>
        <translation>
            <numerusform>There is %n warning.</numerusform>
            <numerusform>There are %n warnings.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Running, %n errors</source>
        <translation>
            <numerusform>Running, %n error</numerusform>
            <numerusform>Running, %n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Running, %n warnings</source>
        <translation>
            <numerusform>Running, %n warning</numerusform>
            <numerusform>Running, %n warnings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>%n file</numerusform>
            <numerusform>%n files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>All %n databases of the plan exist</source>
        <translation>
            <numerusform>The database of the plan exists</numerusform>
            <numerusform>All %n databases of the plan exist</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n targets</source>
        <translation>
            <numerusform>%n target</numerusform>
            <numerusform>%n targets</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n region servers are running</source>
        <translation>
            <numerusform>%n region server is running</numerusform>
            <numerusform>%n region servers are running</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n hint</numerusform>
            <numerusform>%n hints</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>%n database</numerusform>
            <numerusform>%n databases</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>gets %n changed files in %1</source>
        <translation>
            <numerusform>gets %n changed file in %1</numerusform>
            <numerusform>gets %n changed files in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>%n node restored</numerusform>
            <numerusform>%n nodes restored</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured</source>
        <translation>
            <numerusform>%n node configured</numerusform>
            <numerusform>%n nodes configured</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The logs do not show whether %n nodes have joined.</source>
        <translation>
            <numerusform>The log does not show whether %n node has joined.</numerusform>
            <numerusform>The logs do not show whether %n nodes have joined.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n node is ready</numerusform>
            <numerusform>%n nodes are ready</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers were stopped</source>
        <translation>
            <numerusform>%n server was stopped</numerusform>
            <numerusform>%n servers were stopped</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>At least %n events from %1 to %2: &quot;%3&quot;</source>
        <translation>
            <numerusform>At least %n event from %1 to %2: &quot;%3&quot;</numerusform>
            <numerusform>At least %n events from %1 to %2: &quot;%3&quot;</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cluster has %n errors</source>
        <translation>
            <numerusform>The cluster has %n error</numerusform>
            <numerusform>The cluster has %n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %n nodes</source>
        <translation>
            <numerusform>%1, %n node</numerusform>
            <numerusform>%1, %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes were not started yet</source>
        <translation>
            <numerusform>%n node was not started yet</numerusform>
            <numerusform>%n nodes were not started yet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Stop and remove %n nodes.</source>
        <translation>
            <numerusform>Stop and remove %n node.</numerusform>
            <numerusform>Stop and remove %n nodes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Exists, with %n tables</source>
        <translation>
            <numerusform>Exists, with %n table</numerusform>
            <numerusform>Exists, with %n tables</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The deployment prepares %n databases</source>
        <translation>
            <numerusform>The deployment prepares %n database</numerusform>
            <numerusform>The deployment prepares %n databases</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases are not ready</source>
        <translation>
            <numerusform>%n database is not ready</numerusform>
            <numerusform>%n databases are not ready</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n jars are missing</source>
        <translation>
            <numerusform>%n jar is missing</numerusform>
            <numerusform>%n jars are missing</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>- %n further consequences</source>
        <translation>
            <numerusform>- %n further consequence</numerusform>
            <numerusform>- %n further consequences</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There was no time for %n further tables</source>
        <translation>
            <numerusform>There was no time for %n further table</numerusform>
            <numerusform>There was no time for %n further tables</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Events older than %n days will be deleted every day.</source>
        <translation>
            <numerusform>Events older than %n day will be deleted every day.</numerusform>
            <numerusform>Events older than %n days will be deleted every day.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1  %n files</source>
        <translation>
            <numerusform>%1  %n file</numerusform>
            <numerusform>%1  %n files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other rows were not taken.</source>
        <translation>
            <numerusform>%n other row was not taken.</numerusform>
            <numerusform>%n other rows were not taken.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n host names taken</source>
        <translation>
            <numerusform>%n host name taken</numerusform>
            <numerusform>%n host names taken</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rows taken</source>
        <translation>
            <numerusform>%n row taken</numerusform>
            <numerusform>%n rows taken</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The quorum has %n servers, and the ZooKeeper path is %1.</source>
        <translation>
            <numerusform>The quorum has %n server, and the ZooKeeper path is %1.</numerusform>
            <numerusform>The quorum has %n servers, and the ZooKeeper path is %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message numerus="yes">
        <source>&amp;Create %n bundles anyway</source>
        <translation>
            <numerusform>&amp;Create %n bundle anyway</numerusform>
            <numerusform>&amp;Create %n bundles anyway</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>&amp;Create %n bundle</numerusform>
            <numerusform>&amp;Create %n bundles</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles with %1 for %2?</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>Create %n bundle with %1 for %2?</numerusform>
            <numerusform>Create %n bundles with %1 for %2?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n change</numerusform>
            <numerusform>%n changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n bundle with %1</numerusform>
            <numerusform>%n bundles with %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles for %1?</source>
        <translation>
            <numerusform>Create %n bundle for %1?</numerusform>
            <numerusform>Create %n bundles for %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles of %1 will be replaced</source>
        <translation>
            <numerusform>%n bundle of %1 will be replaced</numerusform>
            <numerusform>%n bundles of %1 will be replaced</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles are ready to hand over</source>
        <translation>
            <numerusform>%n bundle is ready to hand over</numerusform>
            <numerusform>%n bundles are ready to hand over</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ChangeTreeModel</name>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>%n file</numerusform>
            <numerusform>%n files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ChangesView</name>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n line</numerusform>
            <numerusform>%n lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::CheckedNodesPage</name>
    <message numerus="yes">
        <source>%n hosts are not ready</source>
        <translation>
            <numerusform>%n host is not ready</numerusform>
            <numerusform>%n hosts are not ready</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hosts have warnings</source>
        <translation>
            <numerusform>%n host has warnings</numerusform>
            <numerusform>%n hosts have warnings</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (and %n more)</numerusform>
            <numerusform>%1 (and %n more)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DatabasesPage</name>
    <message numerus="yes">
        <source>%1, %n servers</source>
        <translation>
            <numerusform>%1, %n server</numerusform>
            <numerusform>%1, %n servers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases exist</source>
        <translation>
            <numerusform>%n database exists</numerusform>
            <numerusform>%n databases exist</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases</source>
        <translation>
            <numerusform>&amp;Create %n database</numerusform>
            <numerusform>&amp;Create %n databases</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>%n database created.</numerusform>
            <numerusform>%n databases created.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>%n database</numerusform>
            <numerusform>%n databases</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message numerus="yes">
        <source>This computer lacks %n things that the nodes need.</source>
        <translation>
            <numerusform>This computer lacks %n thing that the nodes need.</numerusform>
            <numerusform>This computer lacks %n things that the nodes need.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The files were written, but %n errors remain</source>
        <translation>
            <numerusform>The files were written, but %n error remains</numerusform>
            <numerusform>The files were written, but %n errors remain</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files will change</source>
        <translation>
            <numerusform>%n file will change</numerusform>
            <numerusform>%n files will change</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeviationList</name>
    <message numerus="yes">
        <source>The drawing marks %n more values.</source>
        <translation>
            <numerusform>The drawing marks %n more value.</numerusform>
            <numerusform>The drawing marks %n more values.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message numerus="yes">
        <source>HBase, %n ZooKeepers</source>
        <translation>
            <numerusform>HBase, %n ZooKeeper</numerusform>
            <numerusform>HBase, %n ZooKeepers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::FolderChoice</name>
    <message numerus="yes">
        <source>Use all %n marked folders</source>
        <translation>
            <numerusform>Use the marked folder</numerusform>
            <numerusform>Use all %n marked folders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>%n found</numerusform>
            <numerusform>%n found</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HostAccess</name>
    <message numerus="yes">
        <source>Trust %n unknown host keys?</source>
        <translation>
            <numerusform>Trust %n unknown host key?</numerusform>
            <numerusform>Trust %n unknown host keys?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HostsModel</name>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>new host</numerusform>
            <numerusform>%n new hosts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ImportIssues</name>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n hint</numerusform>
            <numerusform>%n hints</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>%n node imported</numerusform>
            <numerusform>%n nodes imported</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ImportPanel</name>
    <message numerus="yes">
        <source>This cluster was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>This cluster was imported from %n installation folder: %1.</numerusform>
            <numerusform>This cluster was imported from %n installation folders: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::LiveCluster</name>
    <message numerus="yes">
        <source>&amp;Stop %n nodes</source>
        <translation>
            <numerusform>&amp;Stop %n node</numerusform>
            <numerusform>&amp;Stop %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restart %n nodes</source>
        <translation>
            <numerusform>&amp;Restart %n node</numerusform>
            <numerusform>&amp;Restart %n nodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::LocalDeployTarget</name>
    <message numerus="yes">
        <source>Confirm or change the %n marked folders</source>
        <translation>
            <numerusform>Confirm or change the marked folder</numerusform>
            <numerusform>Confirm or change the %n marked folders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Are the %n marked folders meant for their nodes?</source>
        <translation>
            <numerusform>Is the marked folder meant for its node?</numerusform>
            <numerusform>Are the %n marked folders meant for their nodes?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n change</numerusform>
            <numerusform>%n changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n folders with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n folder with %1</numerusform>
            <numerusform>%n folders with %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n folders are written</source>
        <translation>
            <numerusform>%n folder is written</numerusform>
            <numerusform>%n folders are written</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Write %n folders for %1?</source>
        <translation>
            <numerusform>Write %n folder for %1?</numerusform>
            <numerusform>Write %n folders for %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Write %n changes into the folders of %1?</source>
        <translation>
            <numerusform>Write %n change into the folders of %1?</numerusform>
            <numerusform>Write %n changes into the folders of %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders anyway</source>
        <translation>
            <numerusform>&amp;Write %n folder anyway</numerusform>
            <numerusform>&amp;Write %n folders anyway</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n folders written</source>
        <translation>
            <numerusform>%1 of %n folder written</numerusform>
            <numerusform>%1 of %n folders written</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files change</source>
        <translation>
            <numerusform>%n file changes</numerusform>
            <numerusform>%n files change</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders</source>
        <translation>
            <numerusform>&amp;Write %n folder</numerusform>
            <numerusform>&amp;Write %n folders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>%n node cannot be changed</numerusform>
            <numerusform>%n nodes cannot be changed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have no folder and are skipped</source>
        <translation>
            <numerusform>%n node has no folder and is skipped</numerusform>
            <numerusform>%n nodes have no folder and are skipped</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>duplicate node</numerusform>
            <numerusform>duplicate %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>remove %n node</numerusform>
            <numerusform>remove %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>move %n node</numerusform>
            <numerusform>move %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>change of %n node</numerusform>
            <numerusform>change of %n nodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodeCheck</name>
    <message numerus="yes">
        <source>%n hosts were not checked</source>
        <translation>
            <numerusform>%n host was not checked</numerusform>
            <numerusform>%n hosts were not checked</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>All %n hosts</source>
        <translation>
            <numerusform>%n host</numerusform>
            <numerusform>All %n hosts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hosts are ready</source>
        <translation>
            <numerusform>%n host is ready</numerusform>
            <numerusform>%n hosts are ready</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>of %n analyzer</numerusform>
            <numerusform>of %n analyzers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::PendingBar</name>
    <message numerus="yes">
        <source>%n changes are not deployed yet.</source>
        <translation>
            <numerusform>%n change is not deployed yet.</numerusform>
            <numerusform>%n changes are not deployed yet.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The nodes differ from this plan in %n settings.</source>
        <translation>
            <numerusform>The nodes differ from this plan in %n setting.</numerusform>
            <numerusform>The nodes differ from this plan in %n settings.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::PlanIssueList</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>Import %n node</numerusform>
            <numerusform>Import %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n unknown host key. Trust it?</numerusform>
            <numerusform>%n unknown host keys. Trust them?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>Sign in to %n more host of the cluster?</numerusform>
            <numerusform>Sign in to %n more hosts of the cluster?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ReadinessPanel</name>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (and %n more)</numerusform>
            <numerusform>%1 (and %n more)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n questions</source>
        <translation>
            <numerusform>%n question</numerusform>
            <numerusform>%n questions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more rows follow when those above are resolved</source>
        <translation>
            <numerusform>%n more row follows when those above are resolved</numerusform>
            <numerusform>%n more rows follow when those above are resolved</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n services respond</source>
        <translation>
            <numerusform>%n service responds</numerusform>
            <numerusform>%n services respond</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other services respond</source>
        <translation>
            <numerusform>%n other service responds</numerusform>
            <numerusform>%n other services respond</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n tests failed</source>
        <translation>
            <numerusform>%n test failed</numerusform>
            <numerusform>%n tests failed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The plan has %n errors</source>
        <translation>
            <numerusform>The plan has %n error</numerusform>
            <numerusform>The plan has %n errors</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ReviewArea</name>
    <message numerus="yes">
        <source>%n things are missing</source>
        <translation>
            <numerusform>%n thing is missing</numerusform>
            <numerusform>%n things are missing</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ReviewView</name>
    <message numerus="yes">
        <source>%n changed files</source>
        <translation>
            <numerusform>%n changed file</numerusform>
            <numerusform>%n changed files</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::SshDeployTarget</name>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes anyway</source>
        <translation>
            <numerusform>&amp;Deploy to %n node anyway</numerusform>
            <numerusform>&amp;Deploy to %n nodes anyway</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>&amp;Deploy to %n node</numerusform>
            <numerusform>&amp;Deploy to %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>About %n minute left.</numerusform>
            <numerusform>About %n minutes left.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deploy %1 to %n nodes?</source>
        <translation>
            <numerusform>Deploy %1 to %n node?</numerusform>
            <numerusform>Deploy %1 to %n nodes?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have the settings of the plan</source>
        <translation>
            <numerusform>%n node has the settings of the plan</numerusform>
            <numerusform>%n nodes have the settings of the plan</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deploy %n changes to %1?</source>
        <translation>
            <numerusform>Deploy %n change to %1?</numerusform>
            <numerusform>Deploy %n changes to %1?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>Fix %n error to continue</numerusform>
            <numerusform>Fix %n errors to continue</numerusform>
        </translation>
    </message>
</context>
</TS>
