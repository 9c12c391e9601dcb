package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.wire.error.ApiError;

/** Rejects a request for a feature that some member lacks, before anything is changed. */
public final class UpgradeCheck {
    private UpgradeCheck() {}

    /** Throws a ValidationException unless a pool of that version has the feature. */
    public static void require(PoolFeature feature, int poolVersion) {
        if (!feature.isIn(poolVersion)) {
            throw ApiError.validation(feature.rejection());
        }
    }
}
