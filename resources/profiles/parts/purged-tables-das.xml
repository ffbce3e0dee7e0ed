<!-- DAS has no tables of its own, so all tables are purged, as in the original file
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
