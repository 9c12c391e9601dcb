package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.KeyCondition;
import dev.tepui.storage.model.expression.KeyCondition.KeyAttribute;
import dev.tepui.storage.model.expression.KeyCondition.Keys;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.SortCondition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The access plan of a SELECT: key ranges if its WHERE clause fixes the partition key, otherwise a full scan.
 *
 * @param ranges unordered; null for a full scan
 * @param overlap whether ranges may have keys in common
 * @param filter the conditions that the ranges do not express, or null
 * @param order the order in which to read the ranges
 * @param resumesByPartition whether a NextToken counts partitions instead of ranges
 * @param isQuery whether a conjunct of the whole clause fixes the partition key, as the key condition of a Query does
 */
public record KeyPlan(
        List<Range> ranges,
        Overlap overlap,
        Condition filter,
        Order order,
        boolean resumesByPartition,
        boolean isQuery) {
    /** Fifty partitions with a hundred sort keys each, which are DynamoDB's limits for IN lists. */
    static final int RANGES_MAX = 5_000;

    /**
     * Consecutive keys of one partition.
     *
     * @param sort the conditions on the sort key, which must all hold; may be empty
     */
    public record Range(AttributeValue partition, List<SortCondition> sort) {
        /** The range as key conditions that must all hold; at least one. */
        public List<KeyCondition> conditions() {
            List<SortCondition> all = sort.isEmpty() ? List.of(new SortCondition.Any()) : sort;
            return all.stream()
                    .map(condition -> new KeyCondition(List.of(partition), List.of(), condition))
                    .toList();
        }
    }

    /** How overlapping ranges are handled. */
    public enum Overlap {
        /** Keys in both ranges are read once. */
        ALLOWED,
        /** The statement is rejected, as DynamoDB does for overlapping branches of an OR. */
        REFUSED
    }

    /** The order in which ranges are read. */
    public enum Order {
        /** In the order of a Scan. */
        SCAN,
        /** By partition key, then by sort key. */
        UP,
        /** By descending partition key, then by sort key. */
        PARTITIONS_DOWN,
        /** By partition key, then by descending sort key. */
        ITEMS_DOWN,
        /** By partition key, then by sort key, both descending. */
        DOWN;

        /** Whether greater partition keys come first. */
        public boolean partitionsDown() {
            return this == PARTITIONS_DOWN || this == DOWN;
        }

        /** Whether greater sort keys come first. */
        public boolean itemsDown() {
            return this == ITEMS_DOWN || this == DOWN;
        }

        private static Order of(boolean partitionsDown, boolean itemsDown) {
            if (partitionsDown) {
                return itemsDown ? DOWN : PARTITIONS_DOWN;
            }
            return itemsDown ? ITEMS_DOWN : UP;
        }
    }

    /** Plans a SELECT of a table or index with these keys, one attribute each. */
    public static KeyPlan of(Statement.Select select, Keys keys) {
        if (!select.order().isEmpty() && select.where() == null) {
            throw new ExpressionException("Must have WHERE clause in the statement when using ORDER BY clause.");
        }
        Order order = order(select.order(), keys);
        KeyBranches branches = KeyBranches.of(select.where(), keys);
        if (branches == null) {
            if (!select.order().isEmpty()) {
                throw new ExpressionException("Must have at least one non-optional hash key condition in WHERE clause"
                        + " when using ORDER BY clause.");
            }
            return new KeyPlan(null, Overlap.ALLOWED, select.where(), Order.SCAN, false, false);
        }
        checkOrderOfPartitions(select.order(), keys, branches.ranges());
        boolean scattered =
                branches.form() == KeyBranches.Form.SCATTERED && select.order().isEmpty();
        return new KeyPlan(
                branches.ranges(),
                branches.overlap(),
                branches.filter(),
                scattered ? Order.SCAN : order,
                branches.form() == KeyBranches.Form.SORT_KEY_BRANCHES,
                branches.form() != KeyBranches.Form.SCATTERED);
    }

    /** The key attributes if the plan selects exactly one key; otherwise empty. */
    public Optional<Map<String, AttributeValue>> wholeKey(Keys keys) {
        if (ranges == null || ranges.size() > 1) {
            return Optional.empty();
        }
        Range range = ranges.get(0);
        Map<String, AttributeValue> key = new LinkedHashMap<>();
        key.put(keys.partition().get(0).name(), range.partition);
        if (keys.sort().isEmpty()) {
            return Optional.of(key);
        }
        if (range.sort.size() != 1 || !(range.sort.get(0) instanceof SortCondition.Equal(AttributeValue value))) {
            return Optional.empty();
        }
        key.put(keys.sort().get(0).name(), value);
        return Optional.of(key);
    }

    /** Only key attributes can be ordered by. If one is listed twice, the first occurrence counts. */
    private static Order order(List<Statement.Ordering> orderings, Keys keys) {
        Map<String, Boolean> down = new TreeMap<>();
        for (Statement.Ordering ordering : orderings) {
            if (!isOf(keys.partition(), ordering) && !isOf(keys.sort(), ordering)) {
                throw new ExpressionException("Variable reference " + ordering.attribute()
                        + " in ORDER BY clause must be part of the primary key");
            }
            down.putIfAbsent(ordering.attribute(), ordering.descending());
        }
        return Order.of(isDown(keys.partition(), down), isDown(keys.sort(), down));
    }

    /** Partitions are read sequentially, so their items cannot be ordered by the sort key first. */
    private static void checkOrderOfPartitions(List<Statement.Ordering> orderings, Keys keys, List<Range> ranges) {
        if (orderings.isEmpty()
                || isOf(keys.partition(), orderings.getFirst())
                || ranges.stream().map(Range::partition).distinct().count() <= 1) {
            return;
        }
        boolean hasPartitionKey = orderings.stream().anyMatch(ordering -> isOf(keys.partition(), ordering));
        throw new ExpressionException("Must have hash key " + (hasPartitionKey ? "first " : "")
                + "in ORDER BY clause when more than one hash key condition specified in WHERE clause.");
    }

    private static boolean isOf(List<KeyAttribute> key, Statement.Ordering ordering) {
        return key.stream().anyMatch(attribute -> attribute.name().equals(ordering.attribute()));
    }

    private static boolean isDown(List<KeyAttribute> key, Map<String, Boolean> down) {
        return key.stream().anyMatch(attribute -> down.getOrDefault(attribute.name(), false));
    }
}
