package dev.tepui.storage.simulation.consensus;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The configuration of a group.
 *
 * @param voters the identity of each voter's replica, by address
 */
record Members(SortedMap<String, Integer> voters, List<String> learners) {
    /** The identity of the replicas with which a pool is bootstrapped. */
    static final int INITIAL = 0;

    static Members initial(List<String> voters, List<String> learners) {
        SortedMap<String, Integer> identities = new TreeMap<>();
        voters.forEach(address -> identities.put(address, INITIAL));
        return new Members(identities, learners);
    }

    /** The inverse of {@link #identities}. */
    static Members ofIdentities(List<String> identities) {
        SortedMap<String, Integer> voters = new TreeMap<>();
        for (String identity : identities) {
            int colon = identity.lastIndexOf(':');
            voters.put(identity.substring(0, colon), Integer.valueOf(identity.substring(colon + 1)));
        }
        return new Members(voters, List.of());
    }

    List<String> identities() {
        return voters.entrySet().stream()
                .map(voter -> voter.getKey() + ":" + voter.getValue())
                .toList();
    }

    boolean hasVoter(String address, int identity) {
        return Integer.valueOf(identity).equals(voters.get(address));
    }

    boolean isMajority(Predicate<String> agrees) {
        int count = 0;
        for (String voter : voters.keySet()) {
            count += agrees.test(voter) ? 1 : 0;
        }
        return 2 * count > voters.size();
    }

    /** Adds a voter, or removes it if the identity is null. */
    Members with(String address, Integer identityOrNull) {
        SortedMap<String, Integer> changed = new TreeMap<>(voters);
        changed.compute(address, (same, before) -> identityOrNull);
        return new Members(changed, learners);
    }
}
