<!-- Includes the parts that every product version needs. The profile of each version adds its
     version-specific parts. -->
<part>
    <use part="ports"/>
    <use part="clustering"/>
    <use part="server"/>
    <use part="registry-and-users"/>
    <use part="record-stores"/>
    <use part="other-databases"/>
    <use part="event-processor"/>
    <use part="spark"/>
    <use part="heap-size"/>
    <use part="jars"/>
    <use part="secure-vault"/>
    <use part="read-only"/>
</part>
