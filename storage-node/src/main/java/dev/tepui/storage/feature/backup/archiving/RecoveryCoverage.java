package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Describes how much of a pool's tables a successor pool could restore from a pool state. Pure.
 *
 * @param recoveryPointMillis the oldest of the tables' latest recovery points; empty if the state has none of the
 *     tables
 * @param missingTables names of the tables with point-in-time recovery that the state lacks
 */
record RecoveryCoverage(OptionalLong recoveryPointMillis, List<String> missingTables) {
    static RecoveryCoverage of(Catalogue catalogue, PoolState state) {
        Map<String, Long> latestById = new HashMap<>();
        state.tables().forEach(one -> latestById.put(one.table().id(), one.latestMillis()));
        List<Long> points = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (Table table : protectedTables(catalogue)) {
            if (latestById.containsKey(table.id())) {
                points.add(latestById.get(table.id()));
            } else {
                missing.add(table.name());
            }
        }
        return new RecoveryCoverage(points.stream().mapToLong(Long::longValue).min(), List.copyOf(missing));
    }

    /** The tables with point-in-time recovery that may have acknowledged writes. */
    static List<Table> protectedTables(Catalogue catalogue) {
        return catalogue.tables().values().stream()
                .filter(table -> table.continuousBackups().enabled())
                .filter(table -> table.status() == Table.Status.ACTIVE || table.status() == Table.Status.DELETING)
                .toList();
    }

    /** Whether every table can be restored to that recovery point or a later one. */
    boolean includes(long millis) {
        return missingTables.isEmpty() && recoveryPointMillis.orElse(Long.MAX_VALUE) >= millis;
    }

    /** Returns the span of writes that would be lost at that time, in milliseconds; 0 without a recovery point. */
    long ageMillis(long nowMillis) {
        return Math.max(0, nowMillis - recoveryPointMillis.orElse(nowMillis));
    }
}
