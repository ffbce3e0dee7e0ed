<!-- Spark needs the same installation path on every node, which a symbolic link provides. These
     Java options make Enterprise Integrator 6.0.0 to 6.1.1 use it (facts: spark, link options).
     Do not simplify ".." in the paths, because "link/.." is the parent of the link's target. -->
<part>
    <file path="${product.launcher}" kind="shell" when="node.runsSpark spark.symbolicLink" optional="true">
        <java-option id="launcher.link.configuration" unset="" at="-Dcarbon.das.symlink.config.dir.path" value="${spark.symbolicLink}/conf"
                     why="Configuration, through the symbolic link"/>
        <java-option id="launcher.link.externalLibraries" unset=""
                     at="-Dcarbon.das.symlink.external.lib.dir.path" value="${spark.symbolicLink}/../../lib"
                     why="JDBC driver, through the symbolic link"/>
        <java-option id="launcher.link.dropins" unset=""
                     at="-Dcarbon.das.symlink.dropins.dir.path" value="${spark.symbolicLink}/../../dropins"
                     why="Added OSGi bundles, through the symbolic link"/>
        <java-option id="launcher.link.libraries" unset=""
                     at="-Dcarbon.das.symlink.internal.lib.dir.path" value="${spark.symbolicLink}/../lib"
                     why="The server's libraries, through the symbolic link"/>
        <java-option id="launcher.link.plugins" unset=""
                     at="-Ddas.symlink.components.repo" value="${spark.symbolicLink}/../components/plugins"
                     why="The server's OSGi bundles, through the symbolic link"/>
    </file>
</part>
