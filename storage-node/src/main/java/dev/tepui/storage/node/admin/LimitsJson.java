package dev.tepui.storage.node.admin;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.wire.json.JsonOutput;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Reads and writes the capacity members of {@code GET /v1/status}. {@code quotas} is also the body of {@code PUT
 * /v1/quotas}; {@code provisioned} is the total provisioned capacity of all tables and global secondary indexes. Both
 * are absent while the pool version does not support quotas.
 */
final class LimitsJson {
    private LimitsJson() {}

    /** The quotas in a body; throws IllegalArgumentException with the reason. */
    static Quotas quotas(Buffer body) {
        JsonObject object = AdminJson.object(body);
        return new Quotas(
                units(object, "tableReads"),
                units(object, "tableWrites"),
                units(object, "poolReads"),
                units(object, "poolWrites"));
    }

    private static long units(JsonObject object, String name) {
        if (object.getValue(name) instanceof Number units && units.longValue() == units.doubleValue()) {
            return units.longValue();
        }
        throw new IllegalArgumentException(name + " must be a whole number of units per second, or 0 for no quota");
    }

    /** Writes both members. */
    static void write(JsonOutput out, Catalogue catalogue) {
        if (!catalogue.supports(PoolFeature.QUOTAS)) {
            return;
        }
        out.name("quotas");
        write(out, catalogue.quotas());
        List<Throughput> provisioned = catalogue.tables().values().stream()
                .flatMap(LimitsJson::provisioned)
                .filter(Objects::nonNull)
                .toList();
        out.name("provisioned")
                .beginObject()
                .member(
                        "readUnits",
                        provisioned.stream().mapToLong(Throughput::readUnits).sum())
                .member(
                        "writeUnits",
                        provisioned.stream().mapToLong(Throughput::writeUnits).sum())
                .endObject();
    }

    /** Returns the throughput of a table and its indexes; elements are null in on-demand mode. */
    private static Stream<Throughput> provisioned(Table table) {
        return Stream.concat(
                Stream.ofNullable(table.definition().provisionedThroughput()),
                table.definition().globalIndexes().stream().map(GlobalIndex::provisionedThroughput));
    }

    /** Writes quotas as a value. */
    static void write(JsonOutput out, Quotas quotas) {
        out.beginObject()
                .member("tableReads", quotas.tableReads())
                .member("tableWrites", quotas.tableWrites())
                .member("poolReads", quotas.poolReads())
                .member("poolWrites", quotas.poolWrites())
                .endObject();
    }
}
