<!-- Written for the tests of DAS Setup: the pool in which the server runs its queries. -->
<allocations><pool name="carbon-pool"><schedulingMode>FAIR</schedulingMode></pool></allocations>
