package dev.tepui.storage.model.comparison;

import java.util.List;
import java.util.stream.Stream;

/**
 * The progress and the results of the comparison of one group's replicas. It is part of the group's replicated state.
 * Times are epoch milliseconds of the pool's clock.
 *
 * @param verifiedMillis the start of the last pass in which all voters were equal; 0 if there has been none
 * @param comparedMillis the start of the last pass that has ended with any result; 0 if there has been none
 * @param differences the first ones of the latest pass that has found any. They outlast the repair, for diagnosis
 * @param pass null between passes
 */
public record ComparisonState(
        long verifiedMillis, long comparedMillis, Result result, List<Difference> differences, Pass pass) {
    /** The state of a group that has never been compared. */
    public static final ComparisonState NONE = new ComparisonState(0, 0, Result.EQUAL, List.of(), null);

    /** Bounds the state to about 64 KiB with the longest keys. */
    public static final int DIFFERENCES_MAX = 16;

    /** What is known about the replicas. */
    public enum Result {
        /** No difference is known. */
        EQUAL,
        /** A minority has differed, and no pass has confirmed its repair yet. */
        DIVERGED,
        /** No majority of the voters was equal throughout the last pass. */
        NO_MAJORITY
    }

    /**
     * A pass in progress.
     *
     * @param voters the identities of the compared replicas. The pass proves nothing about other replicas
     * @param next the first key that has not been compared
     * @param progress the estimated share of the data before {@code next}, 0 to 1
     * @param dissenters the addresses of the voters that have differed from the majority in some range
     */
    public record Pass(
            long startedMillis, List<String> voters, StateKey next, double progress, List<String> dissenters) {
        /** Whether a majority of the voters has been equal in all ranges so far. */
        public boolean hasMajority() {
            return 2 * dissenters.size() < voters.size();
        }

        /** Whether further ranges cannot change the result. */
        public boolean isOver() {
            return next.equals(StateKey.END) || !hasMajority();
        }

        /**
         * The voters whose replicas can be discarded. That needs a whole pass, because the source of their new copy
         * could differ in a later range, and would then outvote the last correct replica.
         */
        public List<String> repairable() {
            return isOver() && hasMajority() ? dissenters : List.of();
        }
    }

    /** Returns the state with a new pass, which replaces any pass in progress. */
    public ComparisonState withNewPass(long nowMillis, List<String> voters) {
        return with(result, differences, new Pass(nowMillis, voters, StateKey.START, 0, List.of()));
    }

    /** How many more differences the pass can record. */
    public int roomForDifferences() {
        return DIFFERENCES_MAX - ownDifferences().size();
    }

    private List<Difference> ownDifferences() {
        return pass.dissenters.isEmpty() ? List.of() : differences;
    }

    /** Returns the state after the next range of the pass, in which these differences were found. */
    public ComparisonState afterRange(VoterDigests digests, List<Difference> found) {
        List<String> dissenters = Stream.concat(pass.dissenters.stream(), digests.dissenters().stream())
                .distinct()
                .toList();
        Pass advanced = new Pass(pass.startedMillis, pass.voters, digests.agreedEnd(), pass.progress, dissenters);
        if (digests.areEqual()) {
            return with(result, differences, advanced);
        }
        List<Difference> all = Stream.concat(ownDifferences().stream(), found.stream())
                .distinct()
                .limit(DIFFERENCES_MAX)
                .toList();
        return with(result == Result.EQUAL ? Result.DIVERGED : result, all, advanced);
    }

    public ComparisonState withProgress(double progress) {
        return with(
                result, differences, new Pass(pass.startedMillis, pass.voters, pass.next, progress, pass.dissenters));
    }

    /** Returns the state after a pass that {@linkplain Pass#isOver is over}. */
    public ComparisonState afterPass() {
        if (pass.dissenters.isEmpty()) {
            return new ComparisonState(pass.startedMillis, pass.startedMillis, Result.EQUAL, differences, null);
        }
        Result found = pass.hasMajority() ? Result.DIVERGED : Result.NO_MAJORITY;
        return new ComparisonState(verifiedMillis, pass.startedMillis, found, differences, null);
    }

    private ComparisonState with(Result newResult, List<Difference> newDifferences, Pass newPass) {
        return new ComparisonState(verifiedMillis, comparedMillis, newResult, newDifferences, newPass);
    }
}
