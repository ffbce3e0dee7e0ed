<!-- A start waits for this many nodes with each type of task, so it must not exceed the receivers or the analyzers
     (facts: clustering, task servers). -->
<part>
    <file path="${product.configuration}/etc/tasks-config.xml" kind="xml" when="!cluster.isStandalone">
        <set id="tasks.serverCount" at="/tasks-configuration/taskServerCount" value="${tasks.serverCount}" when="tasks.isTooHigh"
             why="The server waits for this many nodes" trimmed="true" issue="import.tasks.count"/>
    </file>
</part>
