package com.leansoft.bigqueue;

import java.util.concurrent.ConcurrentLinkedDeque;

/** A stand-in for the BigQueue library, which is in no public package. It keeps its entries in memory instead of in files. */
public class BigQueueImpl implements IBigQueue {
    private final ConcurrentLinkedDeque<byte[]> entries = new ConcurrentLinkedDeque<>();

    public BigQueueImpl(String folder, String name) {
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public long size() {
        return entries.size();
    }

    public void enqueue(byte[] entry) {
        entries.addLast(entry);
    }

    public byte[] dequeue() {
        return entries.pollFirst();
    }

    public byte[] peek() {
        return entries.peekFirst();
    }

    public void removeAll() {
        entries.clear();
    }

    public void gc() {
    }

    public void flush() {
    }

    public void close() {
    }
}
