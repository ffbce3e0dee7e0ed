<!-- Written for the tests of DAS Setup. The test pack has no output adapters. -->
<outputEventAdaptersConfig/>
