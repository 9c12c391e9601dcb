package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.KeyCondition.KeyAttribute;
import dev.tepui.storage.model.item.SortCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The sort key ranges that a conjunction selects in each partition.
 *
 * @param ranges at least one, each with the conditions that must all hold; no conditions mean the whole partition
 * @param areBranches whether the ranges are the branches of an OR that is more than a list of values
 */
record SortKeyRanges(List<List<SortCondition>> ranges, boolean areBranches) {
    /**
     * Finds at most {@code max} ranges, and removes the conjuncts that they express from {@code parts}.
     *
     * @param key null when there is no sort key
     * @param splitsOr whether an OR on the sort key becomes ranges; otherwise it remains in {@code parts}
     */
    static SortKeyRanges take(List<Condition> parts, KeyAttribute key, int max, boolean splitsOr) {
        if (key == null) {
            return new SortKeyRanges(List.of(List.of()), false);
        }
        KeyPoints points = KeyPoints.take(parts, key, max);
        if (points != null) {
            return new SortKeyRanges(
                    points.values().stream()
                            .distinct()
                            .map(value -> List.<SortCondition>of(new SortCondition.Equal(value)))
                            .toList(),
                    false);
        }
        List<SortCondition> common = KeyConjuncts.takeRanges(parts, key);
        List<List<SortCondition>> branches = splitsOr ? takeBranches(parts, key, max) : List.of();
        if (branches.isEmpty()) {
            return new SortKeyRanges(List.of(common), false);
        }
        return new SortKeyRanges(
                branches.stream()
                        .map(branch ->
                                Stream.concat(common.stream(), branch.stream()).toList())
                        .toList(),
                true);
    }

    /**
     * Returns the ranges of the first OR whose branches all restrict the sort key, or none. The OR remains in
     * {@code parts} as a filter if a branch has other conditions, too.
     */
    private static List<List<SortCondition>> takeBranches(List<Condition> parts, KeyAttribute key, int max) {
        for (Condition part : parts) {
            if (!(part instanceof Condition.Or)) {
                continue;
            }
            List<List<SortCondition>> ranges = new ArrayList<>();
            boolean isExact = true;
            for (Condition option : KeyConjuncts.options(part)) {
                List<Condition> rest = KeyConjuncts.of(option);
                ranges.addAll(take(rest, key, max, true).ranges());
                isExact &= rest.isEmpty();
            }
            if (ranges.size() <= max && ranges.stream().noneMatch(List::isEmpty)) {
                if (isExact) {
                    parts.remove(part);
                }
                return ranges;
            }
        }
        return List.of();
    }
}
