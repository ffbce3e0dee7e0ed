<!-- Lists the tables of API Manager Analytics that may be purged according to WSO2's guide (facts:
     event store, purged tables). -->
<part>
    <file path="${product.configuration}/analytics/analytics-config.xml" kind="xml" when="eventStore.keepDays !purging.hasOwnTables">
        <set-children id="purging.tables" at="/analytics-dataservice-configuration/analytics-data-purging/purge-include-tables"
                      why="Purges only raw events, and keeps the summaries">
            <![CDATA[
<table>ORG_WSO2_APIMGT_STATISTICS_WORKFLOW</table>
<table>ORG_WSO2_APIMGT_STATISTICS_THROTTLE</table>
<table>ORG_WSO2_APIMGT_STATISTICS_FAULT</table>
<table>ORG_WSO2_APIMGT_STATISTICS_PERMINUTEREQUEST</table>
<table>ORG_WSO2_APIMGT_STATISTICS_PERHOURREQUEST</table>
<table>ORG_WSO2_APIMGT_STATISTICS_PERDAYREQUEST</table>
<table>ORG_WSO2_APIMGT_STATISTICS_PERMINUTERESPONSE</table>
<table>ORG_WSO2_APIMGT_STATISTICS_PERHOURRESPONSE</table>
<table>ORG_WSO2_APIMGT_STATISTICS_PERDAYRESPONSE</table>
<table>ORG_WSO2_APIMGT_STATISTICS_PERMINUTEEXECUTIONTIMES</table>
<table>ORG_WSO2_APIMGT_STATISTICS_PERHOUREXECUTIONTIMES</table>
<table>ORG_WSO2_APIMGT_STATISTICS_PERDAYEXECUTIONTIMES</table>
<table>ORG_WSO2_CARBON_IDENTITY_OAUTH_TOKEN_ISSUANCE</table>
<table>LOGANALYZER</table>
]]>
        </set-children>
    </file>
</part>
