<!-- Lists the tables in which the analytics of the ESB and of Enterprise Integrator store events. The
     summaries by hour, day and month are kept (facts: event store, purged tables). -->
<part>
    <file path="${product.configuration}/analytics/analytics-config.xml" kind="xml" when="eventStore.keepDays !purging.hasOwnTables">
        <set-children id="purging.tables" at="/analytics-dataservice-configuration/analytics-data-purging/purge-include-tables"
                      why="Purges only raw events, and keeps the summaries">
            <![CDATA[
<table>ORG_WSO2_ESB_ANALYTICS_STREAM_EVENT</table>
<table>ORG_WSO2_ESB_ANALYTICS_STREAM_STATPERSECOND</table>
<table>ORG_WSO2_ESB_ANALYTICS_STREAM_STATPERSECONDALL</table>
<table>ORG_WSO2_ESB_ANALYTICS_STREAM_STATPERMINUTE</table>
<table>ORG_WSO2_ESB_ANALYTICS_STREAM_STATPERMINUTEALL</table>
<table>ORG_WSO2_ESB_ANALYTICS_STREAM_MEDIATORSTATPERSECOND</table>
<table>ORG_WSO2_ESB_ANALYTICS_STREAM_MEDIATORSTATPERMINUTE</table>
]]>
        </set-children>
    </file>
</part>
