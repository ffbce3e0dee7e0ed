<property name="receiverURL">{{receiverUrls}}</property>
<property name="username">admin</property>
<property encrypted="false" name="password">ENTER-THE-PASSWORD</property>
