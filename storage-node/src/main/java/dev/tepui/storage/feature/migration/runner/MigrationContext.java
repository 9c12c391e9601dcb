package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.runner.LoadWindow;
import dev.tepui.storage.feature.migration.source.SourceExport;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.function.Function;

/**
 * What the runners of a node share.
 *
 * @param sources creates a client, which the caller closes
 * @param exports reads the manifests of an export; blocks
 * @param copyWindow paces the writes of all copies and repairs
 */
record MigrationContext(
        Groups groups,
        Tables tables,
        BackgroundRunner runner,
        PoolTime poolTime,
        Function<MigrationSpec.Source, SourceTable> sources,
        Function<MigrationSpec.Export, SourceExport> exports,
        PagePermits permits,
        LoadWindow copyWindow) {
    long nowMillis() {
        return poolTime.timestampMillis();
    }
}
