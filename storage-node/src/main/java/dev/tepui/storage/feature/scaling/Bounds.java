package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;

/**
 * The minimum and maximum capacity that a request specifies.
 *
 * @param min null if not specified
 * @param max null if not specified
 */
record Bounds(Long min, Long max) {
    /** Reads the members MinCapacity and MaxCapacity of a structure. Rejects invalid bounds. */
    static Bounds of(Structure given) {
        Bounds bounds = new Bounds(given.number("MinCapacity"), given.number("MaxCapacity"));
        bounds.check();
        return bounds;
    }

    /** Fills in unspecified bounds from the given ones. Rejects an inconsistent result. */
    Bounds or(long otherMin, long otherMax) {
        Bounds all = new Bounds(min == null ? Long.valueOf(otherMin) : min, max == null ? Long.valueOf(otherMax) : max);
        all.check();
        return all;
    }

    private void check() {
        if (min != null && min < 1) {
            throw ApiError.validation("Minimum capacity cannot be less than 1");
        }
        if (max != null && max < 1) {
            throw ApiError.validation("Maximum capacity cannot be less than 1");
        }
        if (min != null && max != null && max < min) {
            throw ApiError.validation("Maximum capacity cannot be less than minimum capacity");
        }
    }
}
