package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.KeyPlan.Overlap;
import dev.tepui.storage.feature.partiql.compiler.KeyPlan.Range;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.KeyCondition.KeyAttribute;
import dev.tepui.storage.model.expression.KeyCondition.Keys;
import dev.tepui.storage.model.expression.Paths;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The key ranges of a WHERE clause. A clause has ranges when one of its conjuncts fixes the partition key, or when
 * every branch of an OR does.
 *
 * @param filter the conditions that the ranges do not express, or null
 */
record KeyBranches(List<Range> ranges, Overlap overlap, Form form, Condition filter) {
    /** The form of the clause that the ranges come from. */
    enum Form {
        /** Every partition has the same range, or the same list of sort keys. */
        UNIFORM,
        /** Every partition has the same ranges, one for each branch of an OR on the sort key. */
        SORT_KEY_BRANCHES,
        /** The branches of an OR differ in more than the partition key. */
        SCATTERED
    }

    /**
     * Returns null when the statement needs a scan.
     *
     * @param where null when there is no WHERE clause
     */
    static KeyBranches of(Condition where, Keys keys) {
        KeyAttribute partition = keys.partition().get(0);
        KeyAttribute sort = keys.sort().isEmpty() ? null : keys.sort().get(0);
        List<Condition> parts = KeyConjuncts.of(where);
        Branch whole = Branch.of(parts, partition, sort, true);
        if (whole != null) {
            return new KeyBranches(whole.ranges, whole.overlap, whole.form, KeyConjuncts.join(whole.rest))
                    .validated(whole.isPlain, partition, sort);
        }
        List<List<Condition>> alternatives = alternatives(parts, partition.name());
        if (alternatives == null) {
            return null;
        }
        List<Range> ranges = new ArrayList<>();
        boolean isPlain = true;
        boolean isExact = true;
        for (List<Condition> alternative : alternatives) {
            Branch branch = Branch.of(alternative, partition, sort, false);
            if (branch == null || ranges.size() + branch.ranges.size() > KeyPlan.RANGES_MAX) {
                return null;
            }
            ranges.addAll(branch.ranges);
            isExact &= branch.rest.isEmpty();
            isPlain &= branch.isPlain;
        }
        Overlap overlap = isPlain ? Overlap.REFUSED : Overlap.ALLOWED;
        return new KeyBranches(ranges, overlap, Form.SCATTERED, isExact ? null : where)
                .validated(isPlain, partition, sort);
    }

    /**
     * DynamoDB validates key values only in plain branches and scans for all other clauses. So a value that its key
     * attribute cannot have is an error in a plain clause, and otherwise the result is null.
     */
    private KeyBranches validated(boolean isPlain, KeyAttribute partition, KeyAttribute sort) {
        String problem = ranges.stream()
                .flatMap(range -> Stream.concat(
                        Stream.of(range.partition()).map(value -> KeyConjuncts.problem(value, partition)),
                        range.conditions().stream()
                                .flatMap(condition -> condition.sortValues().stream())
                                .map(value -> KeyConjuncts.problem(value, sort))))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (problem != null && isPlain) {
            throw new ExpressionException(problem);
        }
        return problem == null ? this : null;
    }

    /**
     * Returns alternative conjunctions that each fix the partition key; null if there are none. Visits each condition
     * once, and does not expand one OR over another.
     */
    private static List<List<Condition>> alternatives(List<Condition> parts, String partition) {
        if (parts.stream().anyMatch(part -> KeyConjuncts.points(part, partition).isPresent())) {
            return List.of(parts);
        }
        for (Condition part : parts) {
            if (part instanceof Condition.Or) {
                List<List<Condition>> alternatives = new ArrayList<>();
                for (Condition option : KeyConjuncts.options(part)) {
                    List<List<Condition>> inner = alternatives(KeyConjuncts.of(option), partition);
                    if (inner == null) {
                        alternatives = null;
                        break;
                    }
                    alternatives.addAll(inner);
                }
                if (alternatives != null) {
                    return with(alternatives, parts, part);
                }
            }
        }
        return null;
    }

    private static List<List<Condition>> with(
            List<List<Condition>> alternatives, List<Condition> parts, Condition without) {
        List<Condition> others = new ArrayList<>(parts);
        others.remove(without);
        return alternatives.stream()
                .map(alternative -> {
                    List<Condition> all = new ArrayList<>(alternative);
                    all.addAll(others);
                    return all;
                })
                .toList();
    }

    /**
     * The key ranges of a conjunction.
     *
     * @param rest the conjuncts that the ranges do not express
     * @param isPlain whether each range has at most one sort key condition, and {@code rest} names no key attribute
     */
    private record Branch(List<Range> ranges, Overlap overlap, Form form, List<Condition> rest, boolean isPlain) {
        /**
         * Returns null when the conjuncts do not fix the partition key.
         *
         * @param splitsOr whether an OR on the sort key becomes ranges; otherwise it remains a filter
         */
        static Branch of(List<Condition> parts, KeyAttribute partition, KeyAttribute sort, boolean splitsOr) {
            List<Condition> rest = new ArrayList<>(parts);
            KeyPoints partitions = KeyPoints.take(rest, partition, KeyPlan.RANGES_MAX);
            if (partitions == null) {
                return null;
            }
            int max = KeyPlan.RANGES_MAX / partitions.values().size();
            SortKeyRanges sorts = SortKeyRanges.take(rest, sort, max, splitsOr);
            List<Range> ranges = new ArrayList<>();
            for (AttributeValue value : partitions.values()) {
                sorts.ranges().forEach(conditions -> ranges.add(new Range(value, conditions)));
            }
            boolean isPlain = rest.stream().noneMatch(part -> isAbout(part, partition) || isAbout(part, sort))
                    && sorts.ranges().stream().allMatch(conditions -> conditions.size() <= 1);
            // DynamoDB is only known to reject overlaps among branches that each fix the partition key.
            boolean rejectsOverlap = partitions.areBranches() && !sorts.areBranches();
            return new Branch(
                    ranges,
                    rejectsOverlap ? Overlap.REFUSED : Overlap.ALLOWED,
                    sorts.areBranches() ? Form.SORT_KEY_BRANCHES : Form.UNIFORM,
                    rest,
                    isPlain);
        }

        private static boolean isAbout(Condition part, KeyAttribute keyOrNull) {
            return keyOrNull != null
                    && Paths.of(part).stream().anyMatch(path -> path.attribute().equals(keyOrNull.name()));
        }
    }
}
