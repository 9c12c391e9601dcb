package dev.tepui.storage.task;

/** The clock, the timer and the machine of a node's tasks. */
public interface Scheduler extends Timing {
    /** Returns the machine on which the tasks run. */
    Machine machine();

    /** Schedules the next run of the named periodic task. A scheduler may begin that run early. */
    default void scheduleRun(String task, Runnable run, long delayMillis) {
        schedule(run, delayMillis);
    }

    /** Publishes the health of a background task as metrics. Defaults to publishing nothing. */
    default void register(TaskMonitor task) {}
}
