package dev.tepui.storage.feature.region.link;

import dev.tepui.storage.model.region.RegionHandshake.Settings;
import dev.tepui.storage.model.region.SettingVersions;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.wire.json.JsonOutput;
import io.vertx.core.json.JsonObject;
import java.util.SortedMap;
import java.util.TreeMap;

/** The shared settings of a table in a handshake, as part of {@link RegionJson}. */
final class SettingsJson {
    private static final String DEFINITION = "definition";
    private static final String MILLIS = "millis";
    private static final String COUNTER = "counter";
    private static final String REGION = "region";
    private static final String BASE_VERSION = "baseVersion";
    private static final String VERSIONS = "versions";
    private static final String REJECTION = "rejection";

    private SettingsJson() {}

    static void write(JsonOutput out, Settings settings) {
        VersionTimestamp stamp = settings.stamp();
        out.beginObject()
                .member(DEFINITION, settings.definition())
                .member(MILLIS, stamp.millis())
                .member(COUNTER, stamp.counter())
                .member(REGION, stamp.region())
                .member(REJECTION, settings.rejection());
        if (settings.versions() != null) {
            out.member(BASE_VERSION, text(settings.versions().base()));
            out.name(VERSIONS).beginObject();
            settings.versions().entries().forEach((key, version) -> out.member(key, text(version)));
            out.endObject();
        }
        out.endObject();
    }

    static Settings read(JsonObject json) {
        return new Settings(
                new VersionTimestamp(
                        json.getLong(MILLIS, 0L), json.getInteger(COUNTER, 0), RegionJson.text(json, REGION)),
                RegionJson.text(json, DEFINITION),
                json.containsKey(VERSIONS) ? versions(json) : null,
                json.getString(REJECTION));
    }

    private static SettingVersions versions(JsonObject json) {
        JsonObject versions = json.getJsonObject(VERSIONS);
        SortedMap<String, VersionTimestamp> entries = new TreeMap<>();
        versions.fieldNames().forEach(key -> entries.put(key, version(RegionJson.text(versions, key))));
        return new SettingVersions(version(RegionJson.text(json, BASE_VERSION)), entries);
    }

    /** One JSON token for a version, because every release limits the number of tokens in a handshake. */
    private static String text(VersionTimestamp version) {
        return version.millis() + ":" + version.counter() + ":" + version.region();
    }

    private static VersionTimestamp version(String text) {
        String[] parts = text.split(":", 3);
        if (parts.length < 3 || parts[0].startsWith("-") || parts[1].startsWith("-")) {
            throw new IllegalArgumentException(
                    "the version of a setting does not have the form millis:counter:region: " + text);
        }
        return new VersionTimestamp(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), parts[2]);
    }
}
