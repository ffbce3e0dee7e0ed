<Enabled>true</Enabled>
<DASServerURL>{{receiverUrls}}</DASServerURL>
<DASUsername>admin</DASUsername>
<DASPassword>ENTER-THE-PASSWORD</DASPassword>
<DataSourceName>jdbc/WSO2AM_STATS_DB</DataSourceName>
