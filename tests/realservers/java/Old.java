import java.util.Arrays;

/**
 * Starts a main class of HBase 1 with the version number of Java 8, because HBase 1 refuses later numbers.
 * Usage: Old CLASS ARGUMENT...
 */
public class Old {
    public static void main(String[] arguments) throws Throwable {
        System.setProperty("java.version", "1.8.0_0");
        Object rest = Arrays.copyOfRange(arguments, 1, arguments.length);
        Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, rest);
    }
}
