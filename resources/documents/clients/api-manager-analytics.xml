<Enabled>true</Enabled>
<DASServerURL>{{receiverUrls}}</DASServerURL>
<DASAuthServerURL>{{authenticationUrls}}</DASAuthServerURL>
<DASUsername>admin</DASUsername>
<DASPassword>ENTER-THE-PASSWORD</DASPassword>
<DASRestApiURL>{{restUrl}}</DASRestApiURL>
<DASRestApiUsername>admin</DASRestApiUsername>
<DASRestApiPassword>ENTER-THE-PASSWORD</DASRestApiPassword>
