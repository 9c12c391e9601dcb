package dev.tepui.storage.pool.member.load;

import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * The CPU limit and CPU time of this process.
 *
 * @param limit the number of CPUs, such as 1.5; may change while the process runs
 * @param usedNanos the CPU time since the process started
 * @param load the share of the time since the last call in which the CPUs were busy: those of the container if it has a
 *     limit, and otherwise those of the machine. Negative if that is unknown. It may read files.
 * @param idleNanos the idle time of all CPUs of the machine since it started; negative if that is unknown
 */
public record CpuUsage(DoubleSupplier limit, LongSupplier usedNanos, DoubleSupplier load, LongSupplier idleNanos) {}
