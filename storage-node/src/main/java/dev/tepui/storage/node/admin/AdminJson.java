package dev.tepui.storage.node.admin;

import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget.Declared;
import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.model.table.TimeToLive;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.SortedMap;

/**
 * Reads and writes the JSON bodies of the admin API. The operator uses the same formats, and golden files pin them for
 * both sides.
 */
final class AdminJson {
    /**
     * A global secondary index or vector index with its statistics.
     *
     * @param backfillPercent the share of the table that has been recorded for it; relevant during backfill
     * @param oldestSeconds the age of the oldest undelivered change; 0 if there is none
     * @param waitsForMemory whether the backfill is paused because vector memory is low
     */
    record IndexState(
            TableIndex index,
            ReadReply.StatisticsAre statistics,
            int backfillPercent,
            long oldestSeconds,
            boolean waitsForMemory) {}

    /**
     * A body of {@code PUT /v1/tables/{name}}: the owner and a CreateTable request.
     *
     * @param takes the ID of the existing table that the resource takes over; null if none
     * @param sinks the desired stream sinks; null if unspecified
     * @param source the source of a new table's items; null if it starts empty
     * @param scaling all auto scaling ranges of the table; null if unspecified
     * @param migration the desired live migration; null if unspecified
     */
    record PutTable(
            String resource,
            String takes,
            byte[] definition,
            List<StreamSink> sinks,
            RestoreSource source,
            SortedMap<ScalableDimension, Declared> scaling,
            MigrationChange migration) {}

    private AdminJson() {}

    static byte[] error(String error, String message) {
        return new JsonText()
                .beginObject()
                .member("error", error)
                .member("message", message)
                .endObject()
                .toBytes();
    }

    static byte[] sweeps(SweepSettings sweeps) {
        JsonText out = new JsonText();
        write(out, sweeps);
        return out.toBytes();
    }

    static void write(JsonOutput out, SweepSettings sweeps) {
        out.beginObject()
                .member("sweepRate", sweeps.rate())
                .member("paused", sweeps.paused())
                .endObject();
    }

    /** Writes a planned split. */
    static void write(JsonOutput out, Placement.PlannedSplit split) {
        out.beginObject()
                .member("group", split.group())
                .member("firstHash", split.firstHash())
                .endObject();
    }

    /**
     * A body of {@code PUT /v1/members}.
     *
     * @param members all members as {@code zone/host,…}
     * @param cells the desired number of cells that hold groups
     */
    record PutMembers(String members, int cells) {}

    /** The body of {@code PUT /v1/members}; throws IllegalArgumentException with the reason. */
    static PutMembers members(Buffer body) {
        JsonObject object = object(body);
        if (!(object.getValue("members") instanceof String members)
                || !(object.getValue("cells") instanceof Integer cells)) {
            throw new IllegalArgumentException("members must be a string, and cells must be a number");
        }
        return new PutMembers(members, cells);
    }

    /** The body of {@code PUT /v1/time-to-live}; throws IllegalArgumentException with the reason. */
    static SweepSettings sweeps(Buffer body) {
        JsonObject object = object(body);
        if (!(object.getValue("sweepRate") instanceof Integer rate)
                || !(object.getValue("paused") instanceof Boolean paused)) {
            throw new IllegalArgumentException("sweepRate must be a number, and paused must be true or false");
        }
        return new SweepSettings(rate, paused);
    }

    /** Writes a TableState as a value. */
    static void table(JsonOutput out, TableStates.State state) {
        Table table = state.table();
        String arn = state.arn();
        out.beginObject()
                .member("name", table.name())
                .member("id", table.id())
                .member("status", table.status().shown())
                .member("resource", table.resource())
                .name("definition");
        TableDefinitionJson.write(out, table.definition());
        out.member("arn", arn)
                .name("createdAt")
                .epochSeconds(table.createdAtMillis())
                .member("itemCount", state.statistics().itemCount())
                .member("sizeBytes", state.statistics().sizeBytes());
        if (table.timeToLive().version() > 0) {
            timeToLive(out, table.timeToLive(), state.expiry());
        }
        TableStream latest = table.streams().latest();
        if (latest != null) {
            out.member("latestStreamArn", latest.arn(arn)).member("latestStreamLabel", latest.label());
        }
        indexes(out, "globalSecondaryIndexes", GlobalIndex.class, state);
        indexes(out, "vectorIndexes", VectorIndex.class, state);
        SinksJson.write(out, state.sinks());
        if (state.scaling() != null) {
            ScalingJson.write(out, state.scaling());
        }
        BackupsJson.write(out, table.continuousBackups(), state.backups());
        state.backups().inPlace().write(out, arn);
        state.policies().write(out);
        ReplicaState.write(out, state.replicas());
        if (state.migration() != null) {
            state.migration().write(out);
        }
        out.endObject();
    }

    private static void timeToLive(JsonOutput out, TimeToLive timeToLive, TableExpiry expiry) {
        out.name("timeToLive")
                .beginObject()
                .member("status", timeToLive.status().name())
                .member("attributeName", timeToLive.attribute())
                .member("deletedItems", expiry.deletedItems())
                .member("lagSeconds", expiry.lagSeconds());
        if (expiry.lastSweepSeconds() > 0) {
            out.member("lastSweepAt", expiry.lastSweepSeconds());
        }
        out.endObject();
    }

    /** Writes the indexes of one kind as a JSON member, or nothing if there are none. */
    private static void indexes(
            JsonOutput out, String member, Class<? extends IndexDefinition> kind, TableStates.State state) {
        List<IndexState> indexes = state.indexes().stream()
                .filter(index -> kind.isInstance(index.index().definition()))
                .toList();
        if (!indexes.isEmpty()) {
            out.name(member).beginArray();
            indexes.forEach(index -> index(out, index, state.arn()));
            out.endArray();
        }
    }

    private static void index(JsonOutput out, IndexState state, String tableArn) {
        TableIndex.Status status = state.index().status();
        boolean backfilling = status == TableIndex.Status.BACKFILLING;
        out.beginObject()
                .member("name", state.index().name())
                .member("status", dynamoDbStatus(status))
                .member("backfilling", backfilling);
        if (backfilling) {
            out.member("backfillPercent", state.backfillPercent());
        }
        if (state.waitsForMemory()) {
            out.member("waitsForMemory", true);
        }
        if (state.oldestSeconds() > 0) {
            out.member("oldestSeconds", state.oldestSeconds());
        }
        out.member("itemCount", state.statistics().itemCount())
                .member("sizeBytes", state.statistics().sizeBytes())
                .member("arn", tableArn + "/index/" + state.index().name())
                .endObject();
    }

    /** DynamoDB's index status. */
    private static String dynamoDbStatus(TableIndex.Status status) {
        return switch (status) {
            case CREATING, BACKFILLING -> "CREATING";
            case ACTIVE -> "ACTIVE";
            case DELETING, DROPPING -> "DELETING";
        };
    }

    /** The pool id in the body of {@code POST /v1/form}; throws IllegalArgumentException with the reason. */
    static String poolId(Buffer body) {
        String poolId = string(object(body), "poolId");
        if (!poolId.matches("[A-Za-z0-9._-]{1,128}")) {
            throw new IllegalArgumentException(
                    "poolId must have 1 to 128 letters, digits, dots, dashes or underscores");
        }
        return poolId;
    }

    /** The body of {@code PUT /v1/tables/{name}}; throws IllegalArgumentException with the reason. */
    static PutTable putTable(Buffer body) {
        JsonObject object = object(body);
        String resource = string(object, "resource");
        if (!(object.getValue("definition") instanceof JsonObject definition)) {
            throw new IllegalArgumentException("definition must be an object");
        }
        String takes = object.containsKey("takes") ? string(object, "takes") : null;
        return new PutTable(
                resource,
                takes,
                definition.toBuffer().getBytes(),
                SinksJson.read(object.getValue("streamSinks")),
                BackupsJson.source(object.getValue("restoreFrom")),
                ScalingJson.read(String.valueOf(definition.getValue("TableName")), object.getValue("autoscaling")),
                MigrationJson.read(object));
    }

    /** Parses a body as a JSON object; throws IllegalArgumentException if it is not one. */
    static JsonObject object(Buffer body) {
        try {
            return body.toJsonObject();
        } catch (DecodeException | ClassCastException garbage) {
            throw new IllegalArgumentException("the request body is not a JSON object", garbage);
        }
    }

    /** Returns a required string member; throws IllegalArgumentException with the reason. */
    static String string(JsonObject object, String name) {
        if (object.getValue(name) instanceof String text && !text.isEmpty()) {
            return text;
        }
        throw new IllegalArgumentException(name + " must be a non-empty string");
    }
}
