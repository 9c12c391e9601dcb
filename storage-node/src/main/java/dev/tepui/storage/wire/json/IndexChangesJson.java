package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the members GlobalSecondaryIndexUpdates and VectorIndexUpdates of UpdateTable. */
final class IndexChangesJson {
    private static final String GLOBAL = "GlobalSecondaryIndexUpdates";
    private static final String VECTORS = "VectorIndexUpdates";

    private IndexChangesJson() {}

    /** Returns the requested changes, possibly none, validated as far as possible without the table. */
    static List<IndexChange> read(Structure request) {
        List<IndexChange> changes = new ArrayList<>();
        List<AttributeDefinition> attributes = KeysJson.attributes(request);
        for (Structure update : request.structures(GLOBAL)) {
            checkOne(update, "global secondary index", "GlobalSecondaryIndexUpdate", "Update", "Create", "Delete");
            changes.add(ofGlobal(update, attributes));
        }
        for (Structure update : request.structures(VECTORS)) {
            checkOne(update, "vector index", "VectorIndexUpdate", "Create", "Delete");
            changes.add(ofVectors(update));
        }
        Set<String> names = new HashSet<>();
        for (IndexChange change : changes) {
            if (!names.add(change.name())) {
                throw ApiError.invalidParameter("Only one global secondary index update per index is allowed"
                        + " simultaneously. Index: " + change.name());
            }
        }
        if (!changes.isEmpty()) {
            KeysJson.checkDistinct(attributes);
        }
        return List.copyOf(changes);
    }

    private static void checkOne(Structure update, String kind, String shape, String... actions) {
        long given = Stream.of(actions).filter(update::has).count();
        if (given != 1) {
            String all = Stream.of(actions).map(action -> shape + "." + action).collect(Collectors.joining(", "));
            throw ApiError.invalidParameter(
                    given == 0
                            ? "One of " + all + " must not be null"
                            : "Only one " + kind + " action is allowed per " + shape + " object");
        }
    }

    private static IndexChange ofGlobal(Structure update, List<AttributeDefinition> attributes) {
        if (update.has("Create")) {
            return new IndexChange.Create(GlobalIndexesJson.index(update.structure("Create"), attributes, null));
        }
        if (update.has("Delete")) {
            return new IndexChange.Delete(update.structure("Delete").string("IndexName"));
        }
        Structure change = update.structure("Update");
        String name = change.string("IndexName");
        return new IndexChange.Update(
                name,
                CapacityJson.provisioned(change, name),
                CapacityJson.onDemand(change, name),
                CapacityJson.warm(change, name));
    }

    private static IndexChange ofVectors(Structure update) {
        return update.has("Create")
                ? new IndexChange.Create(VectorIndexesJson.index(update.structure("Create")))
                : new IndexChange.DeleteVectors(update.structure("Delete").string("IndexName"));
    }

    /** Writes the members in the UpdateTable format, omitting empty ones. */
    static void write(JsonOutput out, List<IndexChange> changes) {
        write(out, GLOBAL, changes.stream().filter(change -> !change.isVectorIndexChange()));
        write(out, VECTORS, changes.stream().filter(IndexChange::isVectorIndexChange));
    }

    private static void write(JsonOutput out, String member, Stream<IndexChange> changes) {
        List<IndexChange> all = changes.toList();
        if (!all.isEmpty()) {
            out.name(member).beginArray();
            all.forEach(change -> write(out, change));
            out.endArray();
        }
    }

    private static void write(JsonOutput out, IndexChange change) {
        out.beginObject();
        switch (change) {
            case IndexChange.Create(GlobalIndex index) -> GlobalIndexesJson.writeNew(out.name("Create"), index);
            case IndexChange.Create(VectorIndex index) -> VectorIndexesJson.writeNew(out.name("Create"), index);
            case IndexChange.Update update -> write(out.name("Update"), update);
            case IndexChange.Delete(var name) -> writeDeletion(out, name);
            case IndexChange.DeleteVectors(var name) -> writeDeletion(out, name);
        }
        out.endObject();
    }

    private static void writeDeletion(JsonOutput out, String name) {
        out.name("Delete").beginObject().member("IndexName", name).endObject();
    }

    private static void write(JsonOutput out, IndexChange.Update update) {
        out.beginObject().member("IndexName", update.name());
        if (update.provisionedThroughput() != null) {
            CapacityJson.writeProvisioned(out, update.provisionedThroughput());
        }
        CapacityJson.writeOnDemand(out, update.onDemandThroughput());
        CapacityJson.writeWarm(out, update.warmThroughput());
        out.endObject();
    }
}
