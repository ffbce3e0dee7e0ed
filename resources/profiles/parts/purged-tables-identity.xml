<!-- Lists the tables in which Identity Server Analytics stores events. Sessions, alerts and the summaries
     by hour, day, month and year are kept (facts: event store, purged tables). -->
<part>
    <file path="${product.configuration}/analytics/analytics-config.xml" kind="xml" when="eventStore.keepDays !purging.hasOwnTables">
        <set-children id="purging.tables" at="/analytics-dataservice-configuration/analytics-data-purging/purge-include-tables"
                      why="Purges only raw events, and keeps the summaries">
            <![CDATA[
<table>ORG_WSO2_IS_ANALYTICS_STREAM_PROCESSEDOVERALLAUTHENTICATION</table>
<table>ORG_WSO2_IS_ANALYTICS_STREAM_OVERALLSESSION</table>
<table>ORG_WSO2_IS_ANALYTICS_STREAM_AUTHSTATPERMINUTE</table>
<table>ORG_WSO2_IS_ANALYTICS_STREAM_IDPAUTHSTATPERMINUTE</table>
<table>ORG_WSO2_IS_ANALYTICS_STREAM_LOCALUSERAUTHSTATPERMINUTE</table>
<table>ORG_WSO2_IS_ANALYTICS_STREAM_ROLEAUTHSTATPERMINUTE</table>
<table>ORG_WSO2_IS_ANALYTICS_STREAM_SPAUTHSTATPERMINUTE</table>
<table>ORG_WSO2_IS_ANALYTICS_STREAM_USERAUTHSTATPERMINUTE</table>
<table>ORG_WSO2_IS_ANALYTICS_STREAM_USERSTOREAUTHSTATPERMINUTE</table>
<table>ORG_WSO2_IS_ANALYTICS_STREAM_USERREGIONSTATPERMINUTE</table>
<table>ORG_WSO2_IS_ANALYTICS_STREAM_SESSIONSTATPERMINUTE</table>
]]>
        </set-children>
    </file>
</part>
