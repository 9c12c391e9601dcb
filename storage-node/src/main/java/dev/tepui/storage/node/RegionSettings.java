package dev.tepui.storage.node;

import dev.tepui.storage.feature.region.link.RegionTls;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings for cross-region replication: the port for peer regions, their certificates, and timing.
 *
 * @param port TEPUI_PORT_REGIONS: default 8030; open when TEPUI_REGIONS_DIR is set
 * @param directory TEPUI_REGIONS_DIR: see {@link RegionTls}; null if the pool has no peer regions
 * @param compareMillis TEPUI_REGIONS_COMPARE_SECONDS: the anti-entropy interval of each table, default 14,400
 * @param awayMillis TEPUI_REGIONS_AWAY_SECONDS: how long changes are kept for an unreachable region before it needs a
 *     full copy, default one day
 */
public record RegionSettings(int port, Path directory, long compareMillis, long awayMillis) {
    private static final int DAY_SECONDS = 86_400;

    static RegionSettings from(Configuration.Reader read) {
        return new RegionSettings(
                (int) read.number("TEPUI_PORT_REGIONS", 8030, 1, 65_535),
                read.path("TEPUI_REGIONS_DIR"),
                1_000 * read.number("TEPUI_REGIONS_COMPARE_SECONDS", 14_400, 1, DAY_SECONDS),
                1_000 * read.number("TEPUI_REGIONS_AWAY_SECONDS", DAY_SECONDS, 10, 30 * DAY_SECONDS));
    }

    /** Returns null if the pool has no peer regions. */
    RegionTls open(String here) {
        try {
            return directory == null ? null : new RegionTls(directory, here);
        } catch (IllegalArgumentException unusable) {
            throw new Configuration.InvalidException(List.of(unusable.getMessage()));
        }
    }
}
