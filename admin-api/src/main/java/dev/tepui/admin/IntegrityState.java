package dev.tepui.admin;

import java.util.List;

/**
 * What a member reports about the verification and repair of its data. Times are in milliseconds since 1970.
 *
 * @param intervalMillis the longest time that a pass should take
 * @param sinceMillis since when this member has been able to verify its data, which counts as the last verification
 *     where there has been none. A restart does not change it
 * @param comparisons one for each group that this member leads, including the catalogue. A group with a single voter
 *     has none, because the scrub alone verifies it
 * @param damage all unrepaired damage of this member and the latest repaired damage, also from before a restart
 * @param failingDisk whether the volume has been damaged repeatedly
 */
public record IntegrityState(
        long intervalMillis,
        long sinceMillis,
        Scrub scrub,
        List<Comparison> comparisons,
        List<Damage> damage,
        boolean failingDisk) {

    public IntegrityState {
        comparisons = comparisons == null ? List.of() : List.copyOf(comparisons);
        damage = damage == null ? List.of() : List.copyOf(damage);
    }

    /** The damage that the member still has. */
    public List<Damage> unrepaired() {
        return damage.stream().filter(found -> !found.isRepaired()).toList();
    }

    /**
     * The check of all files on the member's volume.
     *
     * @param verifiedAtMillis the start of the last complete pass; null if there has been none
     * @param startedAtMillis the start of the current pass; null between passes
     * @param bytesDone how many of {@code bytesTotal} the current pass has checked
     */
    public record Scrub(Long verifiedAtMillis, Long startedAtMillis, long bytesDone, long bytesTotal) {}

    /**
     * The comparison of a group's replicas.
     *
     * @param verifiedAtMillis the start of the last complete pass; null if there has been none
     * @param startedAtMillis the start of the current pass; null between passes
     * @param progress the completed share of the current pass, 0 to 1
     * @param obstacle why the comparison waits, as a sentence without changing numbers; null if nothing prevents it
     * @param divergedWithoutMajority whether the replicas differ and no majority of them agrees
     */
    public record Comparison(
            int group,
            Long verifiedAtMillis,
            Long startedAtMillis,
            double progress,
            String obstacle,
            boolean divergedWithoutMajority) {}

    /**
     * A damaged file, or a replica that differs from the majority. Its file and {@code foundAtMillis} never change.
     *
     * @param file relative to the data directory; null for a diverged replica
     * @param groups the affected groups; empty if they are unknown, in which case any group may be affected
     * @param tables the names of the affected tables, as far as they are known
     * @param foundBy a lowercase noun: {@code request}, {@code compaction}, {@code startup}, {@code scrub},
     *     {@code snapshot}, {@code replication} or {@code comparison}
     * @param state one of the constants; a string, because a newer member may have more states
     * @param obstacle why the repair waits, as a sentence without changing numbers; null unless it is {@link #WAITING}
     * @param repairedAtMillis null unless it is {@link #REPAIRED}
     */
    public record Damage(
            String file,
            List<Integer> groups,
            List<String> tables,
            String foundBy,
            long foundAtMillis,
            String state,
            String obstacle,
            Long repairedAtMillis) {

        /** The member is copying the data from other members. */
        public static final String REPAIRING = "Repairing";

        /** The repair cannot proceed safely now, and is retried. */
        public static final String WAITING = "Waiting";

        /** The pool has no other replica, so only a restore brings the data back. */
        public static final String NO_OTHER_COPY = "NoOtherCopy";

        /** The damaged data has been replaced or deleted, and the affected replicas are voters again. */
        public static final String REPAIRED = "Repaired";

        public Damage {
            groups = groups == null ? List.of() : List.copyOf(groups);
            tables = tables == null ? List.of() : List.copyOf(tables);
        }

        public boolean isRepaired() {
            return REPAIRED.equals(state);
        }
    }
}
