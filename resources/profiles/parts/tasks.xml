<!-- Sets taskServerCount. A starting server waits until this many nodes offer each type of task, so
     the value must not exceed the number of receivers or the number of analyzers
     (facts: clustering, task servers). -->
<part>
    <file path="${product.configuration}/etc/tasks-config.xml" kind="xml" when="!cluster.isStandalone">
        <set id="tasks.serverCount" at="/tasks-configuration/taskServerCount" value="${tasks.serverCount}" when="tasks.isTooHigh"
             why="The server waits for this many nodes" trimmed="true" issue="import.tasks.count"/>
    </file>
</part>
