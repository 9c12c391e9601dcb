package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.key.IndexKeys;
import dev.tepui.storage.wire.key.KeyRules;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A table with the key and index information that item operations need, computed once per catalogue version. Immutable.
 */
public final class TableAccess {
    private static final String NO_MATCH = "The provided key element does not match the schema";

    private final Table table;
    private final CapacityAdmission admission;
    private final KeyCodec codec;
    private final LocalIndexes localIndexes;
    private final IndexAccess whole;
    private final Map<String, IndexAccess> indexes = new HashMap<>();
    private final IndexKeys indexKeys;
    private final Map<String, IndexSchema> placedIndexes = new LinkedHashMap<>();

    /** {@code collectionMaxBytes} is the maximum size of an item collection. */
    public TableAccess(Table table, long collectionMaxBytes, CapacityAdmission admission) {
        this.table = table;
        this.admission = admission;
        this.codec = KeyCodec.of(table);
        this.localIndexes = LocalIndexes.of(table, collectionMaxBytes);
        this.whole = IndexAccess.ofTable(this);
        this.indexKeys = IndexKeys.of(table);
        for (LocalIndex index : definition().localIndexes()) {
            indexes.put(index.name(), IndexAccess.ofLocalIndex(this, localIndexes, indexes.size()));
        }
        table.consumers().indexes().all().stream().filter(TableIndex::isWanted).forEach(this::add);
    }

    private void add(TableIndex index) {
        IndexSchema schema = index.schema(definition());
        placedIndexes.put(index.name(), schema);
        if (index.isActive() && schema.vector() == null) {
            indexes.put(index.name(), IndexAccess.ofGlobalIndex(this, index.name(), schema));
        }
    }

    Table table() {
        return table;
    }

    /** The name that clients see. */
    public String localName() {
        return table.localName();
    }

    public TableDefinition definition() {
        return table.definition();
    }

    /**
     * Rejects a write to the target of a live migration before any part of the request is applied. The groups enforce
     * this too, because this node's catalogue may be stale.
     */
    public void checkWritable() {
        if (table.isWriteProtected()) {
            throw new TableLookup.OutdatedException(
                    ApiError.validation(MigrationGate.WRITE_PROTECTED + " Table: " + table.name()));
        }
    }

    /** The admission control for the table's reads and writes. */
    public CapacityAdmission admission() {
        return admission;
    }

    KeyCodec codec() {
        return codec;
    }

    /** The information that replicas need to maintain the local secondary indexes, or null if there are none. */
    public LocalIndexes localIndexes() {
        return localIndexes;
    }

    /** The constraints that the secondary indexes place on their key attributes. */
    public IndexKeys indexKeys() {
        return indexKeys;
    }

    /** The global secondary indexes and vector indexes that must receive every write, in order. */
    public List<IndexSchema> placedIndexes() {
        return List.copyOf(placedIndexes.values());
    }

    /** The {@link #placedIndexes}, by name. */
    public Map<String, IndexSchema> placedIndexesByName() {
        return placedIndexes;
    }

    /**
     * The {@link #placedIndexes} whose units a write's reply must report: all if the client requests consumed capacity
     * or the table is limited, otherwise none.
     *
     * @param asked the request's ReturnConsumedCapacity
     */
    public List<IndexSchema> countedIndexes(Capacity asked) {
        return asked == Capacity.NONE && !admission.isLimited() ? List.of() : placedIndexes();
    }

    /** The units of a write that requested units for all {@link #placedIndexes}, or for none. */
    public CapacityUnits writeUnits(Reply.Footprint footprint) {
        return CapacityUnits.ofWrite(
                footprint,
                definition().localIndexes().stream().map(LocalIndex::name).toList(),
                placedIndexes);
    }

    /** The units of a write without global indexes. Avoids index names, because it runs for every write. */
    public double unitsWithoutGlobal(Reply.Footprint footprint) {
        double units = Capacity.writeUnits(Math.max(footprint.oldBytes(), footprint.newBytes()));
        int local = definition().localIndexes().size();
        for (int i = 0; i < Math.min(local, footprint.indexUnits().size()); i++) {
            units += footprint.indexUnits().get(i);
        }
        return units;
    }

    /**
     * The index with this IndexName; null selects the table itself.
     *
     * @throws TableLookup.OutdatedException if it is not readable according to this node's catalogue
     */
    public IndexAccess index(String name) {
        return index(name, hasIndex(name) ? null : noSuchIndex(name));
    }

    /** Like {@link #index(String)}. {@code absent} is the error if there is no such index. */
    public IndexAccess index(String name, ApiError absent) {
        IndexAccess index = name == null ? whole : indexes.get(name);
        if (index == null) {
            throw new TableLookup.OutdatedException(
                    placedIndexes.containsKey(name)
                            ? ApiError.validation("Cannot read from backfilling global secondary index: " + name)
                            : absent);
        }
        return index;
    }

    /**
     * The vector index with this name, if it is active.
     *
     * @throws TableLookup.OutdatedException if it is not searchable according to this node's catalogue
     */
    public IndexSchema vectorIndex(String name) {
        IndexSchema schema = placedIndexes.get(name);
        TableIndex.Status status = schema == null || schema.vector() == null
                ? null
                : table.consumers().indexes().find(name).status();
        if (status == TableIndex.Status.ACTIVE) {
            return schema;
        }
        throw new TableLookup.OutdatedException(
                status == TableIndex.Status.BACKFILLING
                        ? ApiError.validation("Cannot search backfilling vector index: " + name)
                        : noSuchIndex(name));
    }

    /**
     * Rejects a Query or Scan of a vector index in any status, because only searches can read it.
     *
     * @param operation Query or Scan
     */
    public void checkNotVectorIndex(String indexOrNull, String operation) {
        IndexSchema schema = indexOrNull == null ? null : placedIndexes.get(indexOrNull);
        if (schema != null && schema.vector() != null) {
            throw unsupportedOnVectorIndex(operation);
        }
    }

    /** DynamoDB's error for a Query or Scan ({@code operation}) of a vector index. */
    static ApiError unsupportedOnVectorIndex(String operation) {
        return ApiError.validation(operation + " operation not supported on this index type.");
    }

    /** Whether {@link #index} would succeed. */
    public boolean hasIndex(String name) {
        return name == null || indexes.containsKey(name);
    }

    /** DynamoDB's error for a missing index. */
    public static ApiError noSuchIndex(String name) {
        return ApiError.validation("The table does not have the specified index: " + name);
    }

    /** An attribute's role as DynamoDB's messages name it: Key, IndexKey, or null if it is not part of any key. */
    public String keyRole(String attribute) {
        if (definition().keySchema().stream()
                .anyMatch(element -> element.attribute().equals(attribute))) {
            return "Key";
        }
        return indexKeys.contain(attribute) ? "IndexKey" : null;
    }

    /** Validates and encodes {@code key}, which must have exactly the key attributes with the right types. */
    public ItemKey keyOf(Map<String, AttributeValue> key) {
        return itemKey(checkedKey(key));
    }

    /** Like {@link #keyOf}, but combines hash and key, as ranges require. */
    KeyCodec.Key positionOf(Map<String, AttributeValue> key) {
        return checkedKey(key);
    }

    private KeyCodec.Key checkedKey(Map<String, AttributeValue> key) {
        if (key.size() != definition().keySchema().size()) {
            throw ApiError.validation(NO_MATCH);
        }
        for (KeyElement element : definition().keySchema()) {
            AttributeValue value = key.get(element.attribute());
            if (KeyType.of(value) != definition().typeOf(element.attribute())) {
                throw ApiError.validation(NO_MATCH);
            }
        }
        KeyRules.checkSizes(definition(), key);
        return codec.encode(key);
    }

    /** Validates and encodes the key of an item, which must have the key attributes with the right types. */
    public ItemKey keyOfItem(Map<String, AttributeValue> item) {
        KeyRules.checkItem(definition(), item);
        indexKeys.check(item);
        return itemKey(codec.encode(item));
    }

    /** Like {@link #keyOfItem}, but with one message for every key problem, as in batches. */
    public ItemKey keyOfBatched(Map<String, AttributeValue> item) {
        KeyCodec.Key key = checkedKey(keyAttributes(item));
        indexKeys.check(item);
        return itemKey(key);
    }

    /** Rejects an empty value for a table or index key. Checks nothing else. */
    public void checkNotEmpty(Map<String, AttributeValue> attributes) {
        for (KeyElement element : definition().keySchema()) {
            AttributeValue value = attributes.get(element.attribute());
            if (KeyType.of(value) == definition().typeOf(element.attribute()) && KeyRules.isEmpty(value)) {
                KeyRules.checkSize(element.attribute(), element.role(), value);
            }
        }
        indexKeys.checkNotEmpty(attributes);
    }

    /** The key attributes of an item. */
    public Map<String, AttributeValue> keyAttributes(Map<String, AttributeValue> item) {
        Map<String, AttributeValue> key = new LinkedHashMap<>();
        for (KeyElement element : definition().keySchema()) {
            key.put(element.attribute(), item.get(element.attribute()));
        }
        return key;
    }

    /** Encodes the key of an item that was read from storage. */
    public ItemKey keyOfStored(Map<String, AttributeValue> item) {
        return itemKey(codec.encode(item));
    }

    private ItemKey itemKey(KeyCodec.Key key) {
        return new ItemKey(table.number(), key.hash(), key.bytes());
    }
}
