package dev.tepui.storage.task;

import java.util.List;
import java.util.stream.Gatherers;

/** Splits work into batches of bounded size. */
public final class Batches {

    private Batches() {}

    /** Returns consecutive parts of a list, none of which is empty. */
    public static <T> List<List<T>> of(List<T> all, int maxSize) {
        return all.stream().gather(Gatherers.windowFixed(maxSize)).toList();
    }
}
