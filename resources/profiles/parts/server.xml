<!-- Configures host names, the port offset and the deployment synchronizer in carbon.xml. Elements
     are edited rather than added again, because the server ignores duplicates
     (facts: files, repeated elements). Keep the node-specific rules last, so that the result of
     the other rules can be cached for all nodes. -->
<part>
    <file path="${product.configuration}/carbon.xml" kind="xml">
        <uncomment id="server.offset" at="/Server/Ports/Offset" value="${node.portOffset}" default="0" when="!node.hasOffsetOption"
             why="Port offset, for several nodes on one host" stock="${node.portOffset}" setting="node/portOffset"/>
        <uncomment id="sync.enabled" at="/Server/DeploymentSynchronizer/Enabled" value="${sync.enabled}" default="false"
             why="Turns the deployment synchronizer on or off" stock="false"
                   issue="import.sync" what="the use of the deployment synchronizer" setting="deploymentSync/kind"/>
        <uncomment id="sync.autoCommit" feature="synchronizer" at="/Server/DeploymentSynchronizer/AutoCommit" value="${sync.autoCommit}" default="false" when="sync.isSvn"
             why="Only one node commits" setting="deploymentSync/commits" label="Automatic commits"/>
        <uncomment id="sync.autoCheckout" feature="synchronizer" at="/Server/DeploymentSynchronizer/AutoCheckout" value="true" when="sync.isSvn"
             why="Every node checks out the artifacts" issue="import.sync.checkout"/>
        <uncomment id="sync.type" feature="synchronizer" at="/Server/DeploymentSynchronizer/RepositoryType" value="svn" when="sync.isSvn"
             why="Artifacts are in Subversion" issue="import.sync.type"/>
        <uncomment id="sync.url" feature="synchronizer" at="/Server/DeploymentSynchronizer/SvnUrl" value="${deploymentSync.url}" when="sync.isSvn"
             why="The Subversion repository of the artifacts" issue="import.sync.url" what="the Subversion repository"/>
        <uncomment id="sync.user" feature="synchronizer" at="/Server/DeploymentSynchronizer/SvnUser" value="${deploymentSync.user}" when="sync.isSvn"
             why="The Subversion user" issue="import.sync.user" what="the Subversion user" setting="deploymentSync/user"/>
        <uncomment id="sync.password" feature="synchronizer" at="/Server/DeploymentSynchronizer/SvnPassword" value="${svn.password}" when="sync.isSvn svn.hasPassword"
             secret="true" why="The Subversion password"/>
        <uncomment id="sync.appendTenantId" feature="synchronizer" at="/Server/DeploymentSynchronizer/SvnUrlAppendTenantId"
             value="${deploymentSync.appendTenantId}" default="true" when="sync.isSvn" why="Separate folder for each tenant"
                   issue="import.sync.tenant" what="the use of a folder for each tenant"
                   setting="deploymentSync/appendTenantId" risk="repository-change"/>
        <uncomment id="server.hostName" unset="" at="/Server/HostName" value="${node.hostName}" when="node.hostName"
                   why="Host name for users and clients" stock="" setting="node/hostName"/>
        <uncomment id="server.managementHostName" unset=""
                   at="/Server/MgtHostName" value="${node.managementHostName}" when="node.managementHostName"
                   after="/Server/HostName" why="Host name of the management console" stock="" setting="node/managementHostName"/>
    </file>
    <!-- Updates an existing -DportOffset option in the start script, because that option overrides
         the port offset in carbon.xml (facts: ports, port offset). -->
    <file path="${product.launcher}" kind="shell" when="node.hasOffsetOption" optional="true">
        <java-option id="launcher.offset" at="-DportOffset" value="${node.portOffset}" why="Port offset, for several nodes on one host"
                     setting="node/offsetOption" label="Port offset"/>
    </file>
</part>
