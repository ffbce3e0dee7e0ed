<!-- Lists the port of H2O, which the machine learner can start in the server's process (facts: ports, machine learner).
     H2O's next two ports are omitted. With them, two analyzers whose port offsets differ by 1 would seem to collide, although
     only the leading one can start H2O. -->
<part>
    <port id="h2o" number="54321" users="none" what="Machine learner (H2O), if enabled" when="node.runsSpark"/>
</part>
