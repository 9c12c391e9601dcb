package dev.tepui.storage.task;

import java.util.List;
import java.util.stream.IntStream;

/** Splits work into batches of bounded size. */
public final class Batches {

    private Batches() {}

    /** Returns consecutive views of a list, none of which is empty. */
    public static <T> List<List<T>> of(List<T> all, int maxSize) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + maxSize)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + maxSize)))
                .toList();
    }
}
