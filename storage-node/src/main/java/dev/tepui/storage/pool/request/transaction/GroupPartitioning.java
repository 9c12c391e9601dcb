package dev.tepui.storage.pool.request.transaction;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Partitions a list by owning group, and merges the groups' results back into list order.
 *
 * @param positions by group, the list positions of its elements
 */
record GroupPartitioning<E>(List<E> elements, SortedMap<Integer, List<Integer>> positions) {
    static <E> GroupPartitioning<E> of(List<E> elements, ToIntFunction<E> groupOf) {
        SortedMap<Integer, List<Integer>> positions = new TreeMap<>();
        for (int i = 0; i < elements.size(); i++) {
            positions
                    .computeIfAbsent(groupOf.applyAsInt(elements.get(i)), group -> new ArrayList<>())
                    .add(i);
        }
        return new GroupPartitioning<>(elements, positions);
    }

    List<Integer> groups() {
        return List.copyOf(positions.keySet());
    }

    /** The elements of a group. */
    List<E> of(int group) {
        return positions.get(group).stream().map(elements::get).toList();
    }

    /** Returns one value per element, in list order. Each group's values must be in the order of its elements. */
    <T> List<T> inOrder(SortedMap<Integer, List<T>> ofGroups) {
        @SuppressWarnings("unchecked")
        T[] all = (T[]) new Object[elements.size()];
        ofGroups.forEach((group, values) -> {
            List<Integer> places = positions.get(group);
            for (int i = 0; i < places.size(); i++) {
                all[places.get(i)] = values.get(i);
            }
        });
        return new ArrayList<>(Arrays.asList(all));
    }
}
