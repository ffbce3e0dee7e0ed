package com.leansoft.bigqueue;

import java.io.Closeable;
import java.io.IOException;

/** The methods of the BigQueue library that the server calls. */
public interface IBigQueue extends Closeable {
    boolean isEmpty();

    long size();

    void enqueue(byte[] entry) throws IOException;

    byte[] dequeue() throws IOException;

    byte[] peek() throws IOException;

    void removeAll() throws IOException;

    void gc() throws IOException;

    void flush();
}
