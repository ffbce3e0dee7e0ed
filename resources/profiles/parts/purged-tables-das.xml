<!-- Configures data purging for plain DAS. All of its tables are defined by the user, so there is
     no list of event tables. The rule purges all tables, which is also WSO2's default
     (facts: event store, purged tables). -->
<part>
    <file path="${product.configuration}/analytics/analytics-config.xml" kind="xml" when="eventStore.keepDays !purging.hasOwnTables">
        <set-children id="purging.tables" at="/analytics-dataservice-configuration/analytics-data-purging/purge-include-tables"
                      why="Purges all tables">
            <![CDATA[
<table>.*</table>
]]>
        </set-children>
    </file>
</part>
