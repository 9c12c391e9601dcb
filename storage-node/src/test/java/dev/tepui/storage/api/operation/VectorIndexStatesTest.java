package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.testing.IntegrationTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The API's behaviour in each state of a vector index, from creation to deletion. Apostrophes stand for double quotes.
 */
@Timeout(60)
@IntegrationTest
class VectorIndexStatesTest {
    private static final String INDEX = "{'IndexName':'near','VectorAttribute':{'AttributeName':'emb'},"
            + "'Projection':{'ProjectionType':'ALL'},'Dimensions':2,'DistanceFunction':'EUCLIDEAN'}";
    private static final String CREATE = "{'TableName':'items','VectorIndexUpdates':[{'Create':" + INDEX + "}]}";
    private static final String DELETE = "{'TableName':'items','VectorIndexUpdates':[{'Delete':{'IndexName':'near'}}]}";
    private static final String SEARCH =
            "{'TableName':'items','IndexName':'near','SearchVector':[{'N':'1'},{'N':'1'}],'TopK':10}";
    private static final String NO_INDEX = "The table does not have the specified index: near";
    private static final String BACKFILLING = "Cannot search backfilling vector index: near";
    private static final String BUSY = "Attempt to change a resource which is still in use: Cannot delete table while"
            + " indexes are being created, updated, or deleted.";

    private final TestServer server = new TestServer();

    @BeforeEach
    void createTable() {
        createTable("items", "");
        put("a", "{'L':[{'N':'1'},{'N':'2'}]}");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String createTable(String name, String more) {
        return call(
                "CreateTable",
                "{'TableName':'" + name + "','BillingMode':'PAY_PER_REQUEST',"
                        + "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}]" + more + "}");
    }

    private String call(String operation, String body) {
        return server.call(operation, body.replace('\'', '"')).body().replace('"', '\'');
    }

    private String put(String id, String vector) {
        return call("PutItem", "{'TableName':'items','Item':{'id':{'S':'" + id + "'},'emb':" + vector + "}}");
    }

    private String describe() {
        return call("DescribeTable", "{'TableName':'items'}");
    }

    @Test
    void shouldBeReadyWithItsTable() {
        server.pool().stopIndexesAt(TableIndex.Status.CREATING);

        assertThat(createTable("new", ",'VectorIndexes':[" + INDEX + "]"))
                .contains("'IndexStatus':'CREATING'")
                .doesNotContain("Backfilling");

        assertThat(call("DescribeTable", "{'TableName':'new'}"))
                .contains("'TableStatus':'CREATING'")
                .contains("'IndexStatus':'CREATING'")
                .doesNotContain("Backfilling");
        assertThat(call("DeleteTable", "{'TableName':'new'}")).contains("Table is being created: new");
        server.pool().stopIndexesAt(null);
        assertThat(call("DescribeTable", "{'TableName':'new'}"))
                .contains("'TableStatus':'ACTIVE'")
                .contains("'IndexStatus':'ACTIVE'")
                .doesNotContain("Backfilling");
        assertThat(call("SearchVectors", SEARCH.replace("items", "new"))).isEqualTo("{'SearchResults':[]}");
    }

    @Test
    void shouldBeAddedToATableWithItems() {
        server.pool().stopIndexesAt(TableIndex.Status.CREATING);

        assertThat(call("UpdateTable", CREATE)).contains("'IndexStatus':'CREATING','Backfilling':false");

        assertThat(describe())
                .contains("'TableStatus':'UPDATING'")
                .contains("'IndexStatus':'CREATING','Backfilling':false");
        assertThat(call("SearchVectors", SEARCH)).contains(NO_INDEX);
        assertThat(call("UpdateTable", DELETE)).contains("Index creation is in resource allocation phase.");
        assertThat(call("DeleteTable", "{'TableName':'items'}")).contains(BUSY);
        server.pool().stopIndexesAt(TableIndex.Status.BACKFILLING);
        assertThat(describe())
                .contains("'TableStatus':'ACTIVE'")
                .contains("'IndexStatus':'CREATING','Backfilling':true");
        assertThat(call("SearchVectors", SEARCH)).contains(BACKFILLING);
        assertThat(call("DeleteTable", "{'TableName':'items'}")).contains(BUSY);
        server.pool().stopIndexesAt(null);
        assertThat(describe())
                .contains("'IndexStatus':'ACTIVE','IndexSizeBytes':14,'ItemCount':1")
                .doesNotContain("Backfilling");
        assertThat(call("SearchVectors", SEARCH)).contains("'id':{'S':'a'}").contains("'Score':1.0");
    }

    @Test
    void shouldBeDeletableDuringBackfill() {
        server.pool().stopIndexesAt(TableIndex.Status.BACKFILLING);
        call("UpdateTable", CREATE);

        assertThat(call("UpdateTable", DELETE)).contains("'IndexStatus':'DELETING'");

        assertThat(call("SearchVectors", SEARCH)).contains(NO_INDEX);
        assertThat(call("DeleteTable", "{'TableName':'items'}")).contains(BUSY);
        server.pool().stopIndexesAt(null);
        assertThat(describe()).doesNotContain("near");
        assertThat(call("DeleteTable", "{'TableName':'items'}")).contains("'TableStatus':'DELETING'");
    }

    @Test
    void shouldValidateVectorsFromCreationUntilDeletion() {
        server.pool().stopIndexesAt(TableIndex.Status.CREATING);
        call("UpdateTable", CREATE);

        assertThat(put("b", "{'S':'text'}")).contains("Invalid type for parameter emb");
        server.pool().stopIndexesAt(TableIndex.Status.BACKFILLING);
        assertThat(put("b", "{'S':'text'}")).contains("Invalid type for parameter emb");
        call("UpdateTable", DELETE);
        assertThat(put("b", "{'S':'text'}")).isEqualTo("{}");
    }

    /**
     * An item that does not match the index stays in the table, can be updated in other attributes, and is found once
     * it matches.
     */
    @Test
    void shouldSkipItemsThatDoNotMatchTheIndex() {
        put("b", "{'L':[{'N':'1'}]}");
        put("c", "{'S':'text'}");
        call("UpdateTable", CREATE);
        String update = "{'TableName':'items','Key':{'id':{'S':'b'}},'UpdateExpression':'SET %s = :v',"
                + "'ExpressionAttributeValues':{':v':%s}}";

        assertThat(call("UpdateItem", update.formatted("title", "{'S':'x'}"))).isEqualTo("{}");

        assertThat(call("SearchVectors", SEARCH)).contains("'S':'a'").doesNotContain("'S':'b'", "'S':'c'");
        assertThat(call("UpdateItem", update.formatted("emb[1]", "{'N':'1'}"))).isEqualTo("{}");
        assertThat(call("SearchVectors", SEARCH)).contains("'S':'a'", "'S':'b'");
    }

    @Test
    void shouldBeFoundByANodeWithAStaleCatalogue() {
        server.pool().freezeCurrent(true);

        call("UpdateTable", CREATE);

        assertThat(call("SearchVectors", SEARCH)).contains("'S':'a'");
    }

    private String update(String attributes, String member, String change) {
        return call(
                "UpdateTable",
                "{'TableName':'items','AttributeDefinitions':[" + attributes + "],'" + member + "':[{" + change
                        + "}]}");
    }

    /** The name, its attributes and their types become available again, for an index of either kind. */
    @Test
    void shouldAlternateWithAGlobalIndexOfTheSameName() {
        String global = "GlobalSecondaryIndexUpdates";
        String vectors = "VectorIndexUpdates";
        String delete = "'Delete':{'IndexName':'near'}";
        String byColor = "'Create':{'IndexName':'near','KeySchema':[{'AttributeName':'color','KeyType':'HASH'}],"
                + "'Projection':{'ProjectionType':'ALL'}}";
        String inColor = "'Create':"
                + INDEX.replaceFirst(
                        "\\}$", ",'SearchSchema':[{'AttributeName':'color'," + "'SearchSchemaElementType':'HASH'}]}");
        String text = "{'AttributeName':'color','AttributeType':'S'}";
        String number = "{'AttributeName':'color','AttributeType':'N'}";

        assertThat(update(text, global, byColor)).contains("'IndexStatus':'CREATING'");
        assertThat(update(text, vectors, inColor)).contains("already exists");
        assertThat(update("", vectors, delete)).contains("ResourceNotFoundException");
        assertThat(update("", global, delete)).contains("'IndexStatus':'DELETING'");
        assertThat(describe()).doesNotContain("color");

        assertThat(update(number, vectors, inColor)).contains("'IndexStatus':'CREATING'");
        assertThat(describe()).contains(number);
        assertThat(update(number, global, byColor)).contains("already exists");
        assertThat(update(
                        "{'AttributeName':'emb','AttributeType':'S'}",
                        global,
                        byColor.replace("near", "other").replace("color", "emb")))
                .contains("Conflicting attribute definition for 'emb'");
        assertThat(update("", global, delete)).contains("ResourceNotFoundException");
        assertThat(update("", vectors, delete)).contains("'IndexStatus':'DELETING'");
        assertThat(describe()).doesNotContain("color");

        assertThat(update(text, global, byColor)).contains("'IndexStatus':'CREATING'");
    }
}
