<?xml version="1.0" encoding="UTF-8"?>

<!-- Sample of DAS Setup, not a product file: the part of jmx.xml that a cluster edits. -->
<JMX>
    <StartRMIServer>true</StartRMIServer>
</JMX>
