package dev.tepui.storage.background.delivery;

/** Is notified of changes that a sink did not accept. Implementations must be thread-safe and non-blocking. */
public interface SinkObserver {
    /** The {@link ChangeConsumer#kind} of sinks. */
    String KIND = "sink";

    /** Reports the number of changes sent to the dead-letter target. */
    void deadLettered(String table, String sink, int changes);

    /**
     * Reports the number of changes that will never be delivered, because they were too old or their sink was removed.
     */
    void dropped(String table, String sink, int changes);
}
