package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.KEY;
import static dev.tepui.storage.model.command.CommandCodecTest.PLAIN;
import static dev.tepui.storage.model.command.CommandCodecTest.bytes;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.model.table.VectorIndex.SearchElement;
import dev.tepui.storage.model.table.VectorIndex.SearchRole;
import java.util.List;
import java.util.Map;

/** Sample messages for vector indexes, one of each kind. */
final class VectorMessages {
    private static final List<AttributeDefinition> ATTRIBUTES = List.of(
            new AttributeDefinition("pk", KeyType.S),
            new AttributeDefinition("shelf", KeyType.S),
            new AttributeDefinition("year", KeyType.N));

    private static final VectorIndex BY_SHELF = new VectorIndex(
            "byShelf",
            "embedding",
            300,
            DistanceFunction.DOT_PRODUCT,
            List.of(new SearchElement("shelf", SearchRole.HASH), new SearchElement("year", SearchRole.INLINE_FILTER)),
            new Projection(ProjectionType.INCLUDE, List.of("title")));

    private static final VectorIndex OF_ALL = new VectorIndex(
            "ofAll",
            "embedding",
            300,
            DistanceFunction.COSINE,
            List.of(),
            new Projection(ProjectionType.ALL, List.of()));

    private static final TableDefinition BOOKS =
            PLAIN.withAttributes(ATTRIBUTES).withVectorIndexes(List.of(BY_SHELF, OF_ALL));

    private VectorMessages() {}

    static void add(Map<String, Object> all) {
        IndexSchema byShelf = IndexSchema.of(BOOKS, BY_SHELF, 17);
        IndexSchema ofAll = IndexSchema.of(BOOKS, OF_ALL, 18);
        addTables(all);
        all.put(
                "request-put-item-with-vectors",
                request(new Command.PutItem(
                        new ItemWrite(KEY, null, ItemWrite.Returns.NOTHING, null, List.of(byShelf, ofAll)),
                        bytes(9, 8))));
        Condition recent = new Condition.Compare(
                new Operand.Path(List.of(new Operand.Name("shelf"))),
                Condition.Comparator.EQUAL,
                new Operand.Value("", new AttributeValue.S("sea")));
        all.put(
                "read-search-vectors",
                new Read.SearchVectors(byShelf, bytes(1, 2), bytes(1, 3), bytes(0, 0, 0x80, 0x3F), 100, recent));
        all.put("read-search-all-vectors", new Read.SearchVectors(ofAll, bytes(), null, bytes(0, 0, 0, 0), 1, null));
        all.put(
                "read-reply-vectors-are",
                new ReadReply.VectorsAre(List.of(
                        new ReadReply.Found(-0.5f, bytes(1, 2), bytes(9, 8)),
                        new ReadReply.Found(Float.MAX_VALUE, bytes(1, 3), bytes(7)))));
        all.put("read-reply-vectors-are-none", new ReadReply.VectorsAre(List.of()));
        all.put("read-reply-vectors-do-not-fit", new ReadReply.VectorsDoNotFit());
    }

    private static void addTables(Map<String, Object> all) {
        all.put("request-declare-table-with-vectors", declare(BOOKS));
        all.put("request-declare-table-without-vectors", declare(PLAIN.withVectorIndexes(List.of())));
        all.put("request-create-vector-index", change(new IndexChange.Create(BY_SHELF)));
        all.put("request-delete-vector-index", change(new IndexChange.DeleteVectors("byShelf")));
        Table table = new Table(3, "an-id", BOOKS, Table.Status.ACTIVE, "a-resource", 1);
        all.put(
                "reply-table-with-vectors",
                new Reply.TableIs(table.withStored(List.of(
                        new TableIndex(BY_SHELF, 17, TableIndex.Status.ACTIVE),
                        new TableIndex(OF_ALL, 18, TableIndex.Status.DELETING)))));
    }

    private static Request declare(TableDefinition definition) {
        return request(new Command.DeclareTable(definition, null, "a-resource", "an-id", 1));
    }

    private static Request change(IndexChange index) {
        return request(new Command.ChangeTable(
                "books",
                TableChange.builder()
                        .indexes(List.of(index))
                        .attributes(ATTRIBUTES)
                        .build(),
                1));
    }
}
