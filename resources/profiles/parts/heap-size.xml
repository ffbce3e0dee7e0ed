<!-- Each launcher has one -Xmx: in its java command, or in JVM_MEM_OPTS above it (facts: launcher, heap size). -->
<part>
    <file path="${product.launcher}" kind="shell" when="node.heapSize" optional="true">
        <java-option id="launcher.heapSize" at="-Xmx" value="${node.heapSize}" why="The most memory that the server may use"/>
    </file>
</part>
