package dev.tepui.storage.model.comparison;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The digests that all voters have computed from the same key on and at the same log index, by address. */
public record VoterDigests(SortedMap<String, RangeDigest> byVoter) {
    public boolean areEqual() {
        return dissenters().isEmpty();
    }

    /** The voters that differ from the majority; all voters if there is no majority. */
    public List<String> dissenters() {
        return dissenters(digest -> digest);
    }

    private List<String> dissenters(Function<RangeDigest, Object> content) {
        List<Object> all = byVoter.values().stream().map(content).toList();
        return byVoter.keySet().stream()
                .filter(voter -> 2 * Collections.frequency(all, content.apply(byVoter.get(voter))) <= all.size())
                .toList();
    }

    /** The end of the range that all digests cover. */
    public StateKey commonEnd() {
        return Collections.min(byVoter.values().stream().map(RangeDigest::end).toList());
    }

    /** The end of the range on which the majority agrees, or {@link #commonEnd} if there is no majority. */
    public StateKey agreedEnd() {
        List<String> dissenters = dissenters();
        return byVoter.keySet().stream()
                .filter(voter -> !dissenters.contains(voter))
                .findFirst()
                .map(voter -> byVoter.get(voter).end())
                .orElseGet(this::commonEnd);
    }

    /** The keys before {@link #commonEnd} whose values differ or that some voters lack. Needs the digests' records. */
    public Stream<Difference> differences() {
        StateKey end = commonEnd();
        return byVoter.values().stream()
                .flatMap(digest -> digest.records().headMap(end).keySet().stream())
                .sorted()
                .distinct()
                .map(key -> new Difference(
                        key, dissenters(digest -> digest.records().get(key))))
                .filter(difference -> !difference.voters().isEmpty());
    }
}
