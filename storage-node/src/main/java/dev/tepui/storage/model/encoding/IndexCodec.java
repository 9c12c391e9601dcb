package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndex.SearchElement;
import dev.tepui.storage.model.table.VectorKey;
import java.util.List;
import java.util.function.Function;

/**
 * The binary format of secondary indexes: their definitions, changes to them, and the index metadata in commands.
 *
 * <p>On disk and in the log: never change.
 */
public final class IndexCodec {
    private IndexCodec() {}

    /** Appends the indexes of one kind. The first version of the table format holds only global secondary indexes. */
    static void putTableIndexes(BinaryWriter out, List<TableIndex> indexes, Class<? extends IndexDefinition> kind) {
        List<TableIndex> wanted = indexes.stream()
                .filter(index -> kind.isInstance(index.definition()))
                .toList();
        out.putVarint(wanted.size());
        for (TableIndex index : wanted) {
            switch (index.definition()) {
                case GlobalIndex global -> putGlobalIndex(out, global);
                case VectorIndex vectors -> putVectorIndex(out, vectors);
            }
            out.putInt(index.number()).putCode(EnumCodes.INDEX_STATUS, index.status());
        }
    }

    static List<TableIndex> getTableIndexes(
            BinaryReader in, Function<BinaryReader, ? extends IndexDefinition> definition) {
        return list(
                in,
                source -> new TableIndex(
                        definition.apply(source), source.getInt(), source.getCode(EnumCodes.INDEX_STATUS)));
    }

    static void putGlobalIndex(BinaryWriter out, GlobalIndex index) {
        out.putString(index.name());
        putKey(out, index.keySchema());
        putProjection(out, index.projection());
        putThroughput(out, index.provisionedThroughput());
        putThroughput(out, index.onDemandThroughput());
        putThroughput(out, index.warmThroughput());
    }

    static GlobalIndex getGlobalIndex(BinaryReader in) {
        return new GlobalIndex(
                in.getString(), getKey(in), getProjection(in), getThroughput(in), getThroughput(in), getThroughput(in));
    }

    static void putKey(BinaryWriter out, List<KeyElement> key) {
        out.putVarint(key.size());
        for (KeyElement element : key) {
            out.putString(element.attribute()).putCode(EnumCodes.KEY_ROLE, element.role());
        }
    }

    static List<KeyElement> getKey(BinaryReader in) {
        return list(in, source -> new KeyElement(source.getString(), source.getCode(EnumCodes.KEY_ROLE)));
    }

    static void putAttributes(BinaryWriter out, List<AttributeDefinition> attributes) {
        out.putList(attributes, attribute -> putAttribute(out, attribute));
    }

    static List<AttributeDefinition> getAttributes(BinaryReader in) {
        return list(in, IndexCodec::getAttribute);
    }

    /** One byte for the kind of change: 1 creates, 2 updates, 3 deletes; 4 creates a vector index, 5 deletes one. */
    static void putIndexChange(BinaryWriter out, IndexChange change) {
        switch (change) {
            case IndexChange.Create(GlobalIndex index) -> putGlobalIndex(out.putByte(1), index);
            case IndexChange.Create(VectorIndex index) -> putVectorIndex(out.putByte(4), index);
            case IndexChange.Update(var name, var provisioned, var onDemand, var warm) -> {
                out.putByte(2).putString(name);
                putThroughput(out, provisioned);
                putThroughput(out, onDemand);
                putThroughput(out, warm);
            }
            case IndexChange.Delete(var name) -> out.putByte(3).putString(name);
            case IndexChange.DeleteVectors(var name) -> out.putByte(5).putString(name);
        }
    }

    static IndexChange getIndexChange(BinaryReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case 1 -> new IndexChange.Create(getGlobalIndex(in));
            case 2 -> new IndexChange.Update(in.getString(), getThroughput(in), getThroughput(in), getThroughput(in));
            case 3 -> new IndexChange.Delete(in.getString());
            case 4 -> new IndexChange.Create(getVectorIndex(in));
            case 5 -> new IndexChange.DeleteVectors(in.getString());
            default -> throw new EncodingException("index change of unknown kind " + kind);
        };
    }

    /** Appends a write's metadata of the table's local secondary indexes, which may be null. */
    public static void putIndexes(BinaryWriter out, LocalIndexes indexesOrNull) {
        out.putBoolean(indexesOrNull != null);
        if (indexesOrNull == null) {
            return;
        }
        putAttribute(out, indexesOrNull.partition());
        putAttribute(out, indexesOrNull.sort());
        out.putVarint(indexesOrNull.indexes().size());
        for (LocalIndexes.Index index : indexesOrNull.indexes()) {
            putAttribute(out.putInt(index.number()), index.sort());
            putProjection(out, index.projection());
        }
        out.putVarint(indexesOrNull.collectionMaxBytes());
    }

    /** Reads what {@link #putIndexes} wrote; null when there are none. */
    public static LocalIndexes getIndexes(BinaryReader in) {
        if (!in.getBoolean()) {
            return null;
        }
        return new LocalIndexes(
                getAttribute(in),
                getAttribute(in),
                list(
                        in,
                        source -> new LocalIndexes.Index(source.getInt(), getAttribute(source), getProjection(source))),
                in.getVarint());
    }

    /** Appends index schemas. The number of a vector index is written negated, and its additional fields follow. */
    public static void putSchemas(BinaryWriter out, List<IndexSchema> schemas) {
        out.putList(schemas, schema -> putSchema(out, schema));
    }

    /** Appends one index schema. */
    public static void putSchema(BinaryWriter out, IndexSchema schema) {
        VectorKey vector = schema.vector();
        out.putInt(vector == null ? schema.number() : -schema.number());
        putAttributes(out, schema.partition());
        putAttributes(out, schema.sort());
        putAttributes(out, schema.tableKey());
        putProjection(out, schema.projection());
        if (vector != null) {
            out.putString(vector.index())
                    .putString(vector.attribute())
                    .putVarint(vector.dimensions())
                    .putCode(EnumCodes.DISTANCE_FUNCTION, vector.distanceFunction())
                    .putBoolean(vector.hasHash());
            putAttributes(out, vector.filters());
        }
    }

    /** Reads what {@link #putSchemas} wrote. */
    public static List<IndexSchema> getSchemas(BinaryReader in) {
        return list(in, IndexCodec::getSchema);
    }

    /** Reads what {@link #putSchema} wrote. */
    public static IndexSchema getSchema(BinaryReader in) {
        int number = in.getInt();
        return new IndexSchema(
                Math.abs(number),
                getAttributes(in),
                getAttributes(in),
                getAttributes(in),
                getProjection(in),
                number > 0
                        ? null
                        : new VectorKey(
                                in.getString(),
                                in.getString(),
                                Math.toIntExact(in.getVarint()),
                                in.getCode(EnumCodes.DISTANCE_FUNCTION),
                                in.getBoolean(),
                                getAttributes(in)));
    }

    static void putVectorIndex(BinaryWriter out, VectorIndex index) {
        out.putString(index.name())
                .putString(index.vectorAttribute())
                .putVarint(index.dimensions())
                .putCode(EnumCodes.DISTANCE_FUNCTION, index.distanceFunction())
                .putList(
                        index.searchSchema(),
                        element -> out.putString(element.attribute()).putCode(EnumCodes.SEARCH_ROLE, element.role()));
        putProjection(out, index.projection());
    }

    static VectorIndex getVectorIndex(BinaryReader in) {
        return new VectorIndex(
                in.getString(),
                in.getString(),
                Math.toIntExact(in.getVarint()),
                in.getCode(EnumCodes.DISTANCE_FUNCTION),
                list(in, source -> new SearchElement(source.getString(), source.getCode(EnumCodes.SEARCH_ROLE))),
                getProjection(in));
    }

    static LocalIndex getIndex(BinaryReader in) {
        return new LocalIndex(in.getString(), in.getString(), getProjection(in));
    }

    static void putAttribute(BinaryWriter out, AttributeDefinition attribute) {
        out.putString(attribute.name()).putCode(EnumCodes.KEY_TYPE, attribute.type());
    }

    static AttributeDefinition getAttribute(BinaryReader in) {
        return new AttributeDefinition(in.getString(), in.getCode(EnumCodes.KEY_TYPE));
    }

    static void putProjection(BinaryWriter out, Projection projection) {
        out.putCode(EnumCodes.PROJECTION_TYPE, projection.type());
        out.putStrings(projection.nonKeyAttributes());
    }

    static Projection getProjection(BinaryReader in) {
        return new Projection(in.getCode(EnumCodes.PROJECTION_TYPE), list(in, BinaryReader::getString));
    }

    static void putThroughput(BinaryWriter out, Throughput throughputOrNull) {
        out.putBoolean(throughputOrNull != null);
        if (throughputOrNull != null) {
            out.putSigned(throughputOrNull.readUnits()).putSigned(throughputOrNull.writeUnits());
        }
    }

    static Throughput getThroughput(BinaryReader in) {
        return in.getBoolean() ? new Throughput(in.getSigned(), in.getSigned()) : null;
    }

    static <T> List<T> list(BinaryReader in, Function<BinaryReader, T> element) {
        return List.copyOf(in.getList(element));
    }
}
