package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.IndexAccess;
import dev.tepui.storage.feature.partiql.compiler.KeyPlan;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.KeyCondition;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.error.ApiError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Computes the disjoint ranges of positions that a SELECT reads, in the order of its plan. Pure. */
final class SelectRanges {
    private static final int LAST_HASH = 0xFFFF;

    private SelectRanges() {}

    /**
     * One range to read.
     *
     * @param segment the number by which a NextToken refers to this range. The ranges of a partition may share one.
     *     Members of the previous release read the same tokens, so the numbering must stay.
     */
    record Range(int segment, KeyCodec.Range positions) {}

    /** Returns at least one range; only a single one may be empty. */
    static List<Range> of(IndexAccess index, KeyPlan plan) {
        if (plan.ranges() == null) {
            return List.of(new Range(0, KeyCodec.hashes(0, LAST_HASH)));
        }
        List<KeyCodec.Range> ranges = new ArrayList<>();
        for (KeyPlan.Range range : plan.ranges()) {
            KeyCodec.Range positions = positions(index, range);
            if (!positions.isEmpty()) {
                ranges.add(positions);
            }
        }
        if (ranges.isEmpty()) {
            return List.of(new Range(0, positions(index, plan.ranges().get(0))));
        }
        List<KeyCodec.Range> distinct = distinct(ranges, plan.overlap());
        return plan.order() == KeyPlan.Order.SCAN
                ? distinct.stream().map(positions -> new Range(0, positions)).toList()
                : inOrder(index, distinct, plan);
    }

    private static KeyCodec.Range positions(IndexAccess index, KeyPlan.Range range) {
        KeyCodec.Range positions = null;
        for (KeyCondition condition : range.conditions()) {
            index.checkSizes(condition);
            KeyCodec.Range next = index.range(condition);
            positions = positions == null ? next : positions.intersection(next);
        }
        return positions;
    }

    /** Merges overlapping ranges if the plan allows that. Returns them in position order, as a Scan reads them. */
    private static List<KeyCodec.Range> distinct(List<KeyCodec.Range> ranges, KeyPlan.Overlap overlap) {
        ranges.sort(Comparator.comparing(KeyCodec.Range::from));
        List<KeyCodec.Range> distinct = new ArrayList<>();
        for (KeyCodec.Range range : ranges) {
            KeyCodec.Range last = distinct.isEmpty() ? null : distinct.getLast();
            if (last == null || range.from().compareTo(last.to()) >= 0) {
                distinct.add(range);
                continue;
            }
            if (overlap == KeyPlan.Overlap.REFUSED) {
                throw ApiError.validation("Overlapping conditions with range keys are not supported in where clause");
            }
            Bytes to = range.to().compareTo(last.to()) > 0 ? range.to() : last.to();
            distinct.set(distinct.size() - 1, new KeyCodec.Range(last.from(), to));
        }
        return distinct;
    }

    /** Orders the ranges by partition. {@code ranges} are in position order, so those of each partition are too. */
    private static List<Range> inOrder(IndexAccess index, List<KeyCodec.Range> ranges, KeyPlan plan) {
        NavigableMap<Bytes, List<KeyCodec.Range>> partitions = new TreeMap<>();
        for (KeyCodec.Range range : ranges) {
            Bytes partition =
                    index.codec().partitionOf(KeyCodec.Key.at(range.from()).bytes());
            partitions.computeIfAbsent(partition, first -> new ArrayList<>()).add(range);
        }
        KeyPlan.Order order = plan.order();
        List<Range> ordered = new ArrayList<>();
        int partition = 0;
        for (List<KeyCodec.Range> ofOne : (order.partitionsDown() ? partitions.descendingMap() : partitions).values()) {
            for (KeyCodec.Range positions : order.itemsDown() ? ofOne.reversed() : ofOne) {
                ordered.add(new Range(plan.resumesByPartition() ? partition : ordered.size(), positions));
            }
            partition++;
        }
        return ordered;
    }
}
