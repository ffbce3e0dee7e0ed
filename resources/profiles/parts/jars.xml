<!-- Copies the JDBC drivers and SVN client libraries, which the product packs do not include
     (facts: databases, drivers; subversion, client libraries). -->
<part>
    <copy id="jar.driver" for-each="database.driverJars" to="${product.driverFolder}" why="The JDBC driver"/>
    <copy id="jar.svnBundle" for-each="svn.bundles" to="${product.bundleFolder}" why="SVN client library (SVNKit)"/>
    <copy id="jar.svnLibrary" for-each="svn.libraries" to="${product.driverFolder}" why="SVN client library"/>
</part>
