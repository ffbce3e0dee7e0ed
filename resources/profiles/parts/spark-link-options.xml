<!-- EI 6.0.0 to 6.1.1 read the folders below Spark's symbolic link only from these Java options.
     The paths must not be simplified, because "link/.." means the parent folder of the link's
     target (facts: spark, link options). -->
<part>
    <file path="${product.launcher}" kind="shell" when="node.runsSpark spark.symbolicLink" optional="true">
        <java-option id="launcher.link.configuration" at="-Dcarbon.das.symlink.config.dir.path" value="${spark.symbolicLink}/conf"
                     why="Configuration, through the symbolic link"/>
        <java-option id="launcher.link.externalLibraries" at="-Dcarbon.das.symlink.external.lib.dir.path" value="${spark.symbolicLink}/../../lib"
                     why="JDBC driver, through the symbolic link"/>
        <java-option id="launcher.link.dropins" at="-Dcarbon.das.symlink.dropins.dir.path" value="${spark.symbolicLink}/../../dropins"
                     why="Added OSGi bundles, through the symbolic link"/>
        <java-option id="launcher.link.libraries" at="-Dcarbon.das.symlink.internal.lib.dir.path" value="${spark.symbolicLink}/../lib"
                     why="The server's libraries, through the symbolic link"/>
        <java-option id="launcher.link.plugins" at="-Ddas.symlink.components.repo" value="${spark.symbolicLink}/../components/plugins"
                     why="The server's OSGi bundles, through the symbolic link"/>
    </file>
</part>
