<!-- Turns on the task that deletes old events. The tables to purge are listed for each product in
     the files purged-tables-*.xml. An existing schedule is kept (facts: event store, purging). -->
<part>
    <file path="${product.configuration}/analytics/analytics-config.xml" kind="xml" when="eventStore.keepDays">
        <uncomment id="purging.enabled" unset="false" at="/analytics-dataservice-configuration/analytics-data-purging/purging-enable"
                   value="true" default="false" trimmed="true" why="Deletes old events"/>
        <ensure id="purging.schedule" at="/analytics-dataservice-configuration/analytics-data-purging/cron-expression"
                once="true" why="Deletes old events at midnight">
            <![CDATA[
<cron-expression>0 0 0 * * ?</cron-expression>
]]>
        </ensure>
        <uncomment id="purging.days" at="/analytics-dataservice-configuration/analytics-data-purging/data-retention-days"
                   value="${purging.days}" trimmed="true" why="The number of days for which events are kept"/>
    </file>
</part>
