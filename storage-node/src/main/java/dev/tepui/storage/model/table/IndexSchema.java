package dev.tepui.storage.model.table;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.VectorIndex.SearchRole;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The part of a secondary index's definition that determines the index entry of an item. It never changes while the
 * index exists. Immutable. Pure.
 *
 * @param number the prefix of the index's keys
 * @param partition the partition key attributes, one to four
 * @param sort the sort key attributes, zero to four
 * @param tableKey the table's key attributes, which distinguish entries with the same index key
 * @param vector the additional schema of a vector index; null for other indexes
 */
public record IndexSchema(
        int number,
        List<AttributeDefinition> partition,
        List<AttributeDefinition> sort,
        List<AttributeDefinition> tableKey,
        Projection projection,
        VectorKey vector) {

    /** The schema of an index that does not hold vectors. */
    public IndexSchema(
            int number,
            List<AttributeDefinition> partition,
            List<AttributeDefinition> sort,
            List<AttributeDefinition> tableKey,
            Projection projection) {
        this(number, partition, sort, tableKey, projection, null);
    }

    /** The schema of an index of a table. */
    public static IndexSchema of(TableDefinition table, IndexDefinition index, int number) {
        return switch (index) {
            case GlobalIndex global -> of(table, global, number);
            case VectorIndex vectors -> of(table, vectors, number);
        };
    }

    /** A vector index without its own partition key uses that of its table, so that it is spread over all groups. */
    private static IndexSchema of(TableDefinition table, VectorIndex index, int number) {
        String hash = index.hashAttribute();
        String partition = hash == null ? table.hashAttribute() : hash;
        List<AttributeDefinition> filters = index.searchSchema().stream()
                .filter(element -> element.role() == SearchRole.INLINE_FILTER)
                .map(element -> new AttributeDefinition(element.attribute(), table.typeOf(element.attribute())))
                .toList();
        return new IndexSchema(
                number,
                List.of(new AttributeDefinition(partition, table.typeOf(partition))),
                List.of(),
                tableKey(table),
                index.projection(),
                new VectorKey(
                        index.name(),
                        index.vectorAttribute(),
                        index.dimensions(),
                        index.distanceFunction(),
                        hash != null,
                        filters));
    }

    private static List<AttributeDefinition> tableKey(TableDefinition table) {
        return table.keySchema().stream()
                .map(element -> attribute(table, element))
                .toList();
    }

    private static IndexSchema of(TableDefinition table, GlobalIndex index, int number) {
        return new IndexSchema(
                number,
                attributes(table, index.keySchema(), Role.HASH),
                attributes(table, index.keySchema(), Role.RANGE),
                tableKey(table),
                index.projection());
    }

    private static List<AttributeDefinition> attributes(TableDefinition table, List<KeyElement> key, Role role) {
        return key.stream()
                .filter(element -> element.role() == role)
                .map(element -> attribute(table, element))
                .toList();
    }

    private static AttributeDefinition attribute(TableDefinition table, KeyElement element) {
        return new AttributeDefinition(element.attribute(), table.typeOf(element.attribute()));
    }

    /**
     * Whether an item has valid values for all key attributes of the index. An item that predates the index, or whose
     * writer did not know of the index yet, may have invalid ones; the index omits such an item. Source: "Managing
     * global secondary indexes" in the DynamoDB Developer Guide.
     */
    public boolean hasKeys(Map<String, AttributeValue> item) {
        return fits(item, partition, ItemSize.PARTITION_KEY_MAX_BYTES) && fits(item, sort, ItemSize.SORT_KEY_MAX_BYTES);
    }

    private static boolean fits(Map<String, AttributeValue> item, List<AttributeDefinition> attributes, long maxBytes) {
        long bytes = 0;
        for (AttributeDefinition attribute : attributes) {
            AttributeValue value = item.get(attribute.name());
            if (value == null || KeyType.of(value) != attribute.type()) {
                return false;
            }
            long size = ItemSize.of(value, ItemRules.FIRST);
            if (size == 0) {
                return false;
            }
            bytes += size;
        }
        return bytes <= maxBytes;
    }

    /** Whether the index projects an attribute. */
    public boolean projects(String attribute) {
        return projection.type() == ProjectionType.ALL
                || isInEntryKey(attribute)
                || vector != null && vector.needs(attribute)
                || projection.nonKeyAttributes().contains(attribute);
    }

    /** The attributes that the index's keys, projection and vector search name. */
    public Stream<String> namedAttributes() {
        List<AttributeDefinition> filters = vector == null ? List.of() : vector.filters();
        Stream<String> keys = Stream.of(partition, sort, tableKey, filters)
                .flatMap(List::stream)
                .map(AttributeDefinition::name);
        return Stream.of(
                        keys,
                        projection.nonKeyAttributes().stream(),
                        Stream.ofNullable(vector).map(VectorKey::attribute))
                .flatMap(names -> names);
    }

    /** Whether an attribute is part of the index key or the table key. */
    private boolean isInEntryKey(String attribute) {
        return isAmong(partition, attribute) || isAmong(sort, attribute) || isAmong(tableKey, attribute);
    }

    /**
     * Returns DynamoDB's error message if a vector index cannot accept an attribute value. Returns null if the value is
     * valid, the index does not use the attribute, or this is not a vector index.
     *
     * @param value the attribute value, not null
     */
    public String vectorProblem(String attribute, AttributeValue value) {
        if (vector == null) {
            return null;
        }
        if (attribute.equals(vector.attribute())) {
            return vector.problem(value);
        }
        if (!isAmong(partition, attribute) && !isAmong(vector.filters(), attribute)) {
            return null;
        }
        return searchAttributes()
                .filter(searched -> searched.name().equals(attribute))
                .map(searched -> vector.problem(searched, value))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns the attributes on which a vector search may have conditions, partition key first. */
    private Stream<AttributeDefinition> searchAttributes() {
        return Stream.concat(vector.hasHash() ? partition.stream() : Stream.of(), vector.filters().stream());
    }

    /** Whether an attribute is part of the index's own key. */
    public boolean isKey(String attribute) {
        return isAmong(partition, attribute) || isAmong(sort, attribute);
    }

    private static boolean isAmong(List<AttributeDefinition> attributes, String name) {
        for (AttributeDefinition attribute : attributes) {
            if (attribute.name().equals(name)) {
                return true;
            }
        }
        return false;
    }
}
