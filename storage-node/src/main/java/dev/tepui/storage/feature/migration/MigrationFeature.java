package dev.tepui.storage.feature.migration;

import dev.tepui.storage.feature.Core;
import dev.tepui.storage.feature.migration.runner.MigrationWork;
import dev.tepui.storage.feature.migration.session.MigrationStep;
import dev.tepui.storage.feature.migration.source.SourceSettings;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.model.migration.AllowedSources;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.PoolMember;
import java.util.List;
import java.util.function.Function;

/**
 * Live migration from DynamoDB. The catalogue's leader copies the source, follows its stream and verifies every item.
 * After the cutover, the leaders of the groups can replicate changes back to the source.
 *
 * <p>Hooks: a worker, a table step, change consumers, a table's state and metrics.
 */
public final class MigrationFeature {
    private MigrationFeature() {}

    /** {@code sources} opens a source table. */
    public static void register(Core core, Function<SourceSettings, SourceTable> sources, AllowedSources allowed) {
        PoolMember pool = core.pool();
        MigrationWork migrations = core.work()
                .add(new MigrationWork(
                        pool,
                        core.runner(),
                        sources,
                        core.objectStores(),
                        core.operations().model(),
                        allowed));
        core.work().addTableStep(new MigrationStep(pool.groups()));
        core.work()
                .addConsumers(
                        table -> table.status() == Table.Status.DELETING ? List.of() : migrations.consumers(table));
        core.admin().tableStates().add(MigrationStates.section(pool.router()));
        core.metrics().registry().register(new MigrationMetrics(migrations::statuses, pool.clock()::timestampMillis));
    }
}
