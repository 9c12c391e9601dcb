package dev.tepui.storage.simulation;

import dev.tepui.storage.task.LocalMachine;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Scheduler;

/** A scheduler of a test whose threads, randomness and wall clock are real. */
public interface LocalScheduler extends Scheduler {
    @Override
    default Machine machine() {
        return LocalMachine.INSTANCE;
    }
}
