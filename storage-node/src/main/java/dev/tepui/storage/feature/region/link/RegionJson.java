package dev.tepui.storage.feature.region.link;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionHandshake.Link;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.region.SharedRestore;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.JsonText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The JSON encoding of the messages between regions. Regions may run different releases, so unknown fields are ignored
 * and missing fields count as unspecified. Parsing throws IllegalArgumentException with a human-readable message.
 */
public final class RegionJson {
    /** The longest message lists the shared tables. This leaves 300 tokens each for 2,500 of them. */
    private static final int TOKENS_MAX = 750_000;

    private static final String NAME = "name";
    private static final String TABLE = "table";
    private static final String TABLE_ID = "tableId";
    private static final String TABLES = "tables";
    private static final String REGION = "region";
    private static final String REGIONS = "regions";
    private static final String DEFINITION = "definition";
    private static final String FIRST_ITEMS = "hasFirstItems";
    private static final String SOURCE = "sourceId";
    private static final String RESTORES = "restores";
    private static final String STAGED = "staged";
    private static final String KEPT = "kept";
    private static final String PARTED = "parted";
    private static final String POOL_VERSION = "poolVersion";
    private static final String WAITING = "waiting";
    private static final String MILLIS = "millis";

    private RegionJson() {}

    static byte[] write(RegionHandshake handshake) {
        JsonText out = new JsonText()
                .beginObject()
                .member(REGION, handshake.region())
                .member("nowMillis", handshake.nowMillis());
        if (handshake.poolVersion() > 0) {
            out.member(POOL_VERSION, handshake.poolVersion());
        }
        if (!handshake.restores().isEmpty()) {
            out.name(RESTORES).beginArray();
            handshake.restores().forEach(restore -> write(out, restore));
            out.endArray();
        }
        if (!handshake.kept().isEmpty()) {
            out.name(KEPT).beginArray();
            handshake.kept().forEach(out::string);
            out.endArray();
        }
        out.name(TABLES).beginArray();
        handshake.tables().forEach(table -> write(out, table));
        return out.endArray().endObject().toBytes();
    }

    private static void write(JsonOutput out, SharedRestore restore) {
        out.beginObject()
                .member(TABLE, restore.table())
                .member("id", restore.id())
                .member("requestedFor", restore.requestedFor())
                .member("replaces", restore.replaces())
                .member("isReady", restore.isReady());
        if (restore.staged() != null) {
            write(out.name(STAGED), restore.staged());
        }
        out.endObject();
    }

    private static SharedRestore restore(JsonObject json) {
        return new SharedRestore(
                text(json, TABLE),
                text(json, "id"),
                text(json, "requestedFor"),
                text(json, "replaces"),
                json.containsKey(STAGED) ? table(json.getJsonObject(STAGED)) : null,
                json.getBoolean("isReady", false));
    }

    private static void write(JsonOutput out, SharedTable table) {
        out.beginObject()
                .member(NAME, table.name())
                .member("id", table.id())
                .member("keys", table.keys())
                .member("isFilled", table.isFilled());
        if (table.hasFirstItems() != null) {
            out.member(FIRST_ITEMS, table.hasFirstItems());
        }
        if (!table.parted().isEmpty()) {
            out.name(PARTED).beginArray();
            table.parted().forEach(out::string);
            out.endArray();
        }
        out.name("links").beginObject();
        table.links()
                .forEach((region, link) -> out.name(region)
                        .beginObject()
                        .member(TABLE_ID, link.tableId())
                        .member("isCopied", link.isCopied())
                        .endObject());
        out.endObject();
        if (table.settings() != null) {
            SettingsJson.write(out.name("settings"), table.settings());
        }
        out.endObject();
    }

    static RegionHandshake handshake(Buffer body) {
        return read(
                body,
                json -> new RegionHandshake(
                        text(json, REGION),
                        json.getLong("nowMillis", 0L),
                        each(json, TABLES, RegionJson::table),
                        json.getInteger(POOL_VERSION, 0),
                        each(json, RESTORES, RegionJson::restore),
                        new TreeSet<>(texts(json, KEPT))));
    }

    /** Rejects the response of a pool that is older than the previous release, so that no table joins it. */
    static RegionHandshake handshakeResponse(Buffer body) {
        RegionHandshake response = handshake(body);
        if (response.poolVersion() < PoolVersion.PREVIOUS) {
            throw new IllegalArgumentException("the pool in " + response.region() + " has a version below "
                    + PoolVersion.PREVIOUS + "; upgrade it");
        }
        return response;
    }

    private static SharedTable table(JsonObject json) {
        Map<String, Link> links = new TreeMap<>();
        JsonObject all = json.getJsonObject("links", new JsonObject());
        all.fieldNames().forEach(region -> links.put(region, link(all.getJsonObject(region))));
        JsonObject settings = json.getJsonObject("settings");
        return new SharedTable(
                text(json, NAME),
                text(json, "id"),
                text(json, "keys"),
                json.getBoolean(FIRST_ITEMS),
                json.getBoolean("isFilled", false),
                new TreeSet<>(texts(json, PARTED)),
                links,
                settings == null ? null : SettingsJson.read(settings));
    }

    private static Link link(JsonObject json) {
        return new Link(json.getString(TABLE_ID), json.getBoolean("isCopied", false));
    }

    /** Encodes the pool time; omits it while it is unknown. */
    static byte[] write(OptionalLong poolMillis) {
        JsonText out = new JsonText().beginObject();
        poolMillis.ifPresent(millis -> out.member(MILLIS, millis));
        return out.endObject().toBytes();
    }

    static OptionalLong time(Buffer body) {
        return read(body, json -> {
            Long millis = json.getLong(MILLIS);
            return millis == null ? OptionalLong.empty() : OptionalLong.of(millis);
        });
    }

    static byte[] write(RegionRequest demand) {
        JsonText out = new JsonText().beginObject();
        writeMembers(out, demand);
        return out.endObject().endObject().toBytes();
    }

    /** Leaves the request's object open. */
    private static void writeMembers(JsonText out, RegionRequest demand) {
        switch (demand) {
            case RegionRequest.Fenced(var fenced, var fence) -> {
                out.member("fence", fence.text());
                writeMembers(out, fenced);
            }
            case RegionRequest.Create(var table, var definition, var regions, var sourceId) -> {
                out.name("create")
                        .beginObject()
                        .member(TABLE, table)
                        .member(DEFINITION, definition)
                        .member(SOURCE, sourceId)
                        .name(REGIONS)
                        .beginArray();
                regions.forEach(out::string);
                out.endArray();
            }
            case RegionRequest.Name(var table, var region, var joins, var awaitsWrites) -> {
                out.name(NAME)
                        .beginObject()
                        .member(TABLE, table)
                        .member(REGION, region)
                        .member("joins", joins);
                if (awaitsWrites) {
                    out.member("awaitsWrites", true);
                }
            }
            case RegionRequest.Delete(var table) ->
                out.name("delete").beginObject().member(TABLE, table);
        }
    }

    static RegionRequest request(Buffer body) {
        return read(
                body,
                json -> request(json).fencedBy(json.containsKey("fence") ? Fence.parse(text(json, "fence")) : null));
    }

    private static RegionRequest request(JsonObject json) {
        if (json.getJsonObject("create") instanceof JsonObject create) {
            return new RegionRequest.Create(
                    text(create, TABLE), text(create, DEFINITION), texts(create, REGIONS), text(create, SOURCE));
        }
        if (json.getJsonObject(NAME) instanceof JsonObject name) {
            return new RegionRequest.Name(
                    text(name, TABLE),
                    text(name, REGION),
                    name.getBoolean("joins", false),
                    name.getBoolean("awaitsWrites", false));
        }
        if (json.getJsonObject("delete") instanceof JsonObject delete) {
            return new RegionRequest.Delete(text(delete, TABLE));
        }
        throw new IllegalArgumentException("this release does not support the request: " + json.fieldNames());
    }

    static byte[] write(RegionRequest.Outcome outcome) {
        return new JsonText()
                .beginObject()
                .member("kind", outcome.kind())
                .member("refusal", outcome.rejection())
                .endObject()
                .toBytes();
    }

    static RegionRequest.Outcome requestOutcome(Buffer body) {
        return read(body, json -> new RegionRequest.Outcome(json.getString("kind"), json.getString("refusal")));
    }

    static byte[] write(ItemBatch.Outcome outcome) {
        JsonText out = new JsonText()
                .beginObject()
                .member("taken", outcome.taken())
                .member("late", outcome.late())
                .name(WAITING)
                .beginArray();
        outcome.waiting().forEach(out::number);
        return out.endArray().endObject().toBytes();
    }

    static ItemBatch.Outcome batchOutcome(Buffer body) {
        return read(
                body,
                json -> new ItemBatch.Outcome(
                        json.getJsonArray(WAITING, new JsonArray()).stream()
                                .map(place -> ((Number) place).intValue())
                                .toList(),
                        json.getInteger("taken", 0),
                        json.getInteger("late", 0)));
    }

    static <T> T read(Buffer body, Function<JsonObject, T> reading) {
        try {
            checkTokenCount(body);
            return reading.apply(body.toJsonObject());
        } catch (IOException | DecodeException | ClassCastException | NullPointerException garbage) {
            throw new IllegalArgumentException("malformed message between regions", garbage);
        }
    }

    /** As a tree, JSON takes up to thirty times its bytes, so its tokens are counted first. */
    private static void checkTokenCount(Buffer body) throws IOException {
        if (body.length() <= TOKENS_MAX) {
            return;
        }
        try (JsonParser parser = new JsonFactory().createParser(body.getBytes())) {
            for (int tokens = 0; parser.nextToken() != null; tokens++) {
                if (tokens == TOKENS_MAX) {
                    throw new IllegalArgumentException("the message has more than " + TOKENS_MAX + " JSON tokens");
                }
            }
        }
    }

    private static <T> List<T> each(JsonObject json, String name, Function<JsonObject, T> reading) {
        return json.getJsonArray(name, new JsonArray()).stream()
                .map(element -> reading.apply((JsonObject) element))
                .toList();
    }

    private static List<String> texts(JsonObject json, String name) {
        return json.getJsonArray(name, new JsonArray()).stream()
                .map(String.class::cast)
                .toList();
    }

    static String text(JsonObject json, String name) {
        String text = json.getString(name);
        if (text == null) {
            throw new IllegalArgumentException("the field " + name + " is missing");
        }
        return text;
    }
}
