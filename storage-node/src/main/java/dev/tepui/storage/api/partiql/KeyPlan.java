package dev.tepui.storage.api.partiql;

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
 * Where a SELECT looks: in ranges of keys when its WHERE clause says what the partition key is, otherwise everywhere.
 *
 * @param ranges in no order; null stands for everything
 * @param overlap whether ranges may have keys in common
 * @param filter what is not said by the ranges, or null
 * @param order in which the ranges are to be read
 * @param resumesByPartition whether a NextToken counts partitions instead of ranges
 */
public record KeyPlan(List<Range> ranges, Overlap overlap, Condition filter, Order order, boolean resumesByPartition) {
    /** Fifty partitions of a hundred sort keys each: DynamoDB allows no more in lists of IN. */
    static final int RANGES_MAX = 5_000;

    /**
     * Consecutive keys of one partition.
     *
     * @param sort what holds of the sort key, all of it; possibly nothing
     */
    public record Range(AttributeValue partition, List<SortCondition> sort) {
        /** The same as conditions, of which all must hold: at least one. */
        public List<KeyCondition> conditions() {
            List<SortCondition> all = sort.isEmpty() ? List.of(new SortCondition.Any()) : sort;
            return all.stream()
                    .map(condition -> new KeyCondition(List.of(partition), List.of(), condition))
                    .toList();
        }
    }

    /** What it means that two ranges have a key in common. */
    public enum Overlap {
        /** Nothing: what is in both is read once. */
        ALLOWED,
        /** The statement is refused, as DynamoDB does with branches of an OR. */
        REFUSED
    }

    /** How ranges follow each other. */
    public enum Order {
        /** As a Scan would meet them. */
        SCAN,
        /** By partition key, then by sort key. */
        UP,
        /** By partition key downwards, then by sort key. */
        PARTITIONS_DOWN,
        /** By partition key, then by sort key downwards. */
        ITEMS_DOWN,
        /** By partition key, then by sort key, both downwards. */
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
            return new KeyPlan(null, Overlap.ALLOWED, select.where(), Order.SCAN, false);
        }
        boolean scattered =
                branches.form() == KeyBranches.Form.SCATTERED && select.order().isEmpty();
        return new KeyPlan(
                branches.ranges(),
                branches.overlap(),
                branches.filter(),
                scattered ? Order.SCAN : order,
                branches.form() == KeyBranches.Form.SORT_KEY_BRANCHES);
    }

    /** The attributes of the only key that is wanted; empty when there may be others. */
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

    /** Only key attributes are in any order; of one that is named twice the first time counts. */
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

    private static boolean isOf(List<KeyAttribute> key, Statement.Ordering ordering) {
        return key.stream().anyMatch(attribute -> attribute.name().equals(ordering.attribute()));
    }

    private static boolean isDown(List<KeyAttribute> key, Map<String, Boolean> down) {
        return key.stream().anyMatch(attribute -> down.getOrDefault(attribute.name(), false));
    }
}
