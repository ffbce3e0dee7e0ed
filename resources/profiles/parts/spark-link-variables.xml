<!-- Spark needs the same installation path on every node, which a symbolic link provides. These
     environment variables make Enterprise Integrator 6.2.0 and 6.3.0 use that link. They are set in
     the start script, whose values override those in load-spark-env-vars.sh
     (facts: spark, link options). -->
<part>
    <file path="${product.launcher}" kind="shell" when="node.runsSpark spark.symbolicLink" optional="true">
        <set id="launcher.link.configuration" at="export CARBON_CONFIG_DIR_PATH" value="${spark.symbolicLink}/conf"
             why="Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh"/>
        <set id="launcher.link.libraries" at="export CARBON_INTERNAL_LIB_DIR_PATH" value="${spark.symbolicLink}/../lib"
             why="The server's libraries, through the symbolic link"/>
        <set id="launcher.link.externalLibraries" at="export CARBON_EXTERNAL_LIB_DIR_PATH" value="${spark.symbolicLink}/../../lib"
             why="JDBC driver, through the symbolic link"/>
        <set id="launcher.link.dropins" at="export CARBON_DROPINS_DIR_PATH" value="${spark.symbolicLink}/../../dropins"
             why="Added OSGi bundles, through the symbolic link"/>
        <set id="launcher.link.plugins" at="export COMPONENTS_REPO" value="${spark.symbolicLink}/../components/plugins"
             why="The server's OSGi bundles, through the symbolic link"/>
        <set id="launcher.link.data" at="export CARBON_DATA_DIR_PATH" value="${spark.symbolicLink}/repository/data"
             why="Data folder, through the symbolic link"/>
    </file>
</part>
