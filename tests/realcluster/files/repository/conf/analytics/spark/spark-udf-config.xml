<!-- Written for the tests of DAS Setup. Spark does not start without this list, but it may be empty. -->
<udf-configuration><custom-udf-classes/></udf-configuration>
