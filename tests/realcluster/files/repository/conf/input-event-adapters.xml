<!-- Written for the tests of DAS Setup. The only input adapter of the test pack has no settings. -->
<inputEventAdaptersConfig/>
