<!-- Selects the event processor's mode in event-processor.xml. The two receiver nodes get
     high-availability (HA) mode. Other nodes stay in single-node mode or remain presenters, which
     display events without processing them (facts: event processing, modes). A cluster that uses
     Apache Storm is left unchanged. -->
<part>
    <file path="${product.configuration}/event-processor.xml" kind="xml" when="!node.usesStorm">
        <set id="ha.modeOff" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='${item.name}']/@enable" value="false"
             for-each="eventProcessor.modesBeforeHa" when="node.isHaWorker" why="The first enabled mode wins, and HA comes later"/>
        <set id="ha.on" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='HA']/@enable" value="true" when="node.isHaWorker"
             why="One receiver is active, the other is on standby" stock="false"/>
        <set id="ha.worker" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='HA']/nodeType/worker/@enable" value="true"
             when="node.isHaWorker node.isPresenter" why="One receiver is active, the other is on standby"/>
        <set id="ha.eventSync" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='HA']/eventSync/hostName" value="${ha.eventSyncAddress}"
             when="node.isHaWorker" why="Address for event sync with the other receiver" issue="import.ha.host"/>
        <set id="ha.management" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='HA']/management/hostName" value="${ha.managementAddress}"
             when="node.isHaWorker" why="Address for state requests of the other receiver" issue="import.ha.host"/>
        <set id="ha.eventSyncPort" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='HA']/eventSync/port" value="${ha.eventSyncPort}" default="11224"
             when="ha.setsPorts" why="A port for event sync that is free on this host" issue="import.ha.port"/>
        <set id="ha.managementPort" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='HA']/management/port" value="${ha.managementPort}" default="10005"
             when="ha.setsPorts" why="A port for state requests that is free on this host" issue="import.ha.port"/>
        <set id="ha.presentation" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='HA']/presentation/hostName" value="${ha.presentationAddress}"
             when="node.isHaWorker" why="0.0.0.0 would be announced to the other nodes"/>
        <set id="ha.presentationPort" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='HA']/presentation/port" value="11002"
             when="node.isHaWorker !node.isInHa" why="The original 11000 is also the port of the Spark worker"/>
        <set id="ha.persistence" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='HA']/persistence/@enable" value="${eventProcessor.persistence}" default="false"
             when="node.isHaWorker product.hasHaPersistence" why="Persists event-processing state"
             trimmed="true" issue="import.ha.persistence" what="the persistence of HA mode" setting="eventProcessor/persistence"/>
        <set id="ha.distributedOff" feature="ha-mode" at="/eventProcessorConfiguration/mode[@name='Distributed']/@enable" value="false" default="false"
             why="Requires a Storm cluster"/>
        <set id="single.haOff" at="/eventProcessorConfiguration/mode[@name='HA']/@enable" value="false" default="false" when="!node.isHaWorker !node.isPresenter"
             why="HA mode supports two receivers"/>
        <set id="single.on" at="/eventProcessorConfiguration/mode[@name='${product.singleMode}']/@enable" value="true" default="true"
             when="!node.isHaWorker !node.isPresenter product.hasSingleMode" why="One mode must be enabled"/>
    </file>
</part>
