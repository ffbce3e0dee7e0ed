package org.slf4j.impl;

/** Spark asks this class for the name of the logging library. The logging of kernel 4.5 lacks the class. */
public class StaticLoggerBinder {
    public static StaticLoggerBinder getSingleton() {
        return new StaticLoggerBinder();
    }

    public String getLoggerFactoryClassStr() {
        return "org.ops4j.pax.logging.slf4j.Slf4jLoggerFactory";
    }
}
