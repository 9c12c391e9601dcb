package dev.tepui.storage.feature.backup.archiving;

/** A periodic archive maintenance task, usually run by the catalogue's leader. Two nodes may run it concurrently. */
interface ArchiveTask {
    /**
     * When and where a task runs.
     *
     * @param name the value of the metric label {@code task}, in kebab case. Users depend on it, so it never changes
     * @param periodMillis the delay between the end of one run and the start of the next
     * @param lane the lane on which the task runs. The task may block
     */
    record Schedule(String name, long periodMillis, ArchiveThreads.Lane lane) {}

    Schedule schedule();

    /** Returns whether the task runs on every node instead of only on the catalogue's leader. */
    default boolean runsOnEveryNode() {
        return false;
    }

    /** Whether recovery after a total loss depends on what it writes. If so, its failures become a condition. */
    default boolean isNeededForRecovery() {
        return false;
    }

    /**
     * Performs one run, which counts as a success unless it throws. Throw an {@code OperationalException} for an
     * expected failure: any other exception is logged as a bug.
     */
    void run();
}
