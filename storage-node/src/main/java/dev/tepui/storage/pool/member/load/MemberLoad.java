package dev.tepui.storage.pool.member.load;

import java.util.OptionalDouble;

/**
 * This member's load in the last minute and its estimated capacity. {@code GET /v1/status} returns it as {@code load},
 * as input for deciding how many cells the pool needs:
 *
 * <pre>
 * "load": {
 *   "processors": 2.0,
 *   "processorShare": 0.43,
 *   "readUnitsPerSecond": 1200.0,
 *   "writeUnitsPerSecond": 300.0,
 *   "readUnitsCeiling": 29000.0,
 *   "writeUnitsCeiling": 2900.0,
 *   "diskShare": 0.25,
 *   "refused": 0,
 *   "idleProcessors": 0.8,
 *   "clientCost": 0.6,
 *   "jobCost": 0.05
 * }
 * </pre>
 *
 * <p>The field is absent, and the load unknown, during the first minute of the process and on members of older
 * releases.
 *
 * <p>Units are counted where a request enters the pool, but the work is done where the groups are. Units per second and
 * ceilings are therefore meaningful only as sums over all members. Tables that have provisioned {@code r} read and
 * {@code w} write units in total need {@code r ÷ readUnitsCeiling + w ÷ writeUnitsCeiling} of the pool's CPU, using the
 * summed ceilings. A member without a ceiling counts as the average of the others.
 *
 * @param cpus the CPU limit of the process, or the machine's CPU count if there is no limit
 * @param cpuShare the fraction of the limit in use, from 0 to 1
 * @param readUnitsPerSecond the read capacity units of requests that entered the pool here
 * @param writeUnitsPerSecond the write capacity units of requests that entered the pool here
 * @param writeUnitsCeiling the write units per second if all CPU were spent on writes. It is learned while more than a
 *     fifth of the limit is in use, and is empty before the member has served requests. Increases are learned within
 *     minutes and decreases within hours, because the CPUs also do other work
 * @param diskShare the fraction of the data volume in use, from 0 to 1, without kept tables
 * @param rejected the number of requests rejected in the last minute because this member was overloaded
 * @param idleCpus the idle CPUs of the whole machine; empty if the system does not report them
 * @param clientCost the estimated cost of client requests, in CPUs
 * @param jobCost the same estimate for background work that ends
 */
public record MemberLoad(
        double cpus,
        double cpuShare,
        double readUnitsPerSecond,
        double writeUnitsPerSecond,
        OptionalDouble writeUnitsCeiling,
        double diskShare,
        long rejected,
        OptionalDouble idleCpus,
        double clientCost,
        double jobCost) {
    /**
     * The measured cost of a read unit relative to a write unit; see docs/sizing.md. A write runs in every zone and
     * goes to disk, whereas one member serves a read.
     */
    public static final double READ_UNIT_COST = 0.1;

    /** As {@link #writeUnitsCeiling}, for read units. */
    public OptionalDouble readUnitsCeiling() {
        return writeUnitsCeiling.isPresent()
                ? OptionalDouble.of(writeUnitsCeiling.getAsDouble() / READ_UNIT_COST)
                : OptionalDouble.empty();
    }
}
