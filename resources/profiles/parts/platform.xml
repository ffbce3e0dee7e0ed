<!-- Includes the files of configuration rules that every product version needs. The profile of each
     version includes this file and adds its version-specific rules. -->
<part>
    <use part="ports"/>
    <use part="clustering"/>
    <use part="server"/>
    <use part="load-balancer"/>
    <use part="registry-and-users"/>
    <use part="administrator"/>
    <use part="record-stores"/>
    <use part="purging"/>
    <use part="other-databases"/>
    <use part="event-processor"/>
    <use part="spark"/>
    <use part="closed-servers"/>
    <use part="cluster-password"/>
    <use part="heap-size"/>
    <use part="time-zone"/>
    <use part="jars"/>
    <use part="keystore"/>
    <use part="read-only"/>
</part>
