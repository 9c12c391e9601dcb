package dev.tepui.storage.model.comparison;

import java.util.List;

/**
 * A key on which the replicas disagree.
 *
 * @param voters the addresses of the voters that differ from the majority; all voters if there is no majority
 */
public record Difference(StateKey key, List<String> voters) {}
