<!-- Sets the maximum Java heap size. Each launcher script has exactly one -Xmx option, either in
     its java command or in JVM_MEM_OPTS (facts: launcher, heap size). -->
<part>
    <file path="${product.launcher}" kind="shell" when="node.heapSize" optional="true">
        <java-option id="launcher.heapSize" unset="${product.heapSize}"
                     at="-Xmx" value="${node.heapSize}" why="The most memory that the server may use" setting="node/heapSize"/>
    </file>
</part>
