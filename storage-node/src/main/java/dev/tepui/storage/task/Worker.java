package dev.tepui.storage.task;

/** A component that works in the background from its start until it is closed. */
public interface Worker extends AutoCloseable {
    /** Starts the work, without blocking. Called once. */
    void start();

    /** Begins no further work. */
    @Override
    void close();
}
