package dev.tepui.storage.wire.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.model.table.VectorIndex.SearchElement;
import dev.tepui.storage.model.table.VectorIndex.SearchRole;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Shape;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests UpdateTable's table-independent validation of index changes. */
class IndexChangesJsonTest {
    private static final Shape SHAPE = ApiModel.load(Set.of("UpdateTable")).input("UpdateTable");
    private static final String INVALID = "One or more parameter values were invalid: ";
    private static final String CREATE = "{\"Create\":{\"IndexName\":\"new\",\"KeySchema\":[{\"AttributeName\":\"x\","
            + "\"KeyType\":\"HASH\"}],\"Projection\":{\"ProjectionType\":\"KEYS_ONLY\"},"
            + "\"ProvisionedThroughput\":{\"ReadCapacityUnits\":1,\"WriteCapacityUnits\":2},"
            + "\"WarmThroughput\":{\"ReadUnitsPerSecond\":30}}}";
    private static final String UPDATE = "{\"Update\":{\"IndexName\":\"old\","
            + "\"ProvisionedThroughput\":{\"ReadCapacityUnits\":3,\"WriteCapacityUnits\":4},"
            + "\"OnDemandThroughput\":{\"MaxReadRequestUnits\":-1},\"WarmThroughput\":{\"WriteUnitsPerSecond\":9}}}";
    private static final String DELETE = "{\"Delete\":{\"IndexName\":\"gone\"}}";

    private static final TableDefinition TABLE = new TableDefinition(
            "orders",
            List.of(new AttributeDefinition("id", KeyType.S)),
            List.of(new KeyElement("id", Role.HASH)),
            List.of(),
            List.of(),
            BillingMode.PAY_PER_REQUEST,
            null,
            Options.NONE);

    @Test
    void shouldWriteWhatItReads() {
        String body = "{\"TableName\":\"orders\",\"AttributeDefinitions\":[{\"AttributeName\":\"x\",\"AttributeType\":"
                + "\"N\"}],\"GlobalSecondaryIndexUpdates\":[" + CREATE + "," + UPDATE + "," + DELETE + "]}";

        TableChange change = read(body);
        JsonText out = new JsonText();
        TableChangeJson.write(out, change, TABLE);

        assertThat(new String(out.toBytes(), StandardCharsets.UTF_8))
                .isEqualTo(body.replace("\"TableName\":\"orders\",", ""));
        assertThat(change.attributes()).containsExactly(new AttributeDefinition("x", KeyType.N));
        assertThat(change.indexes()).hasSize(3).contains(new IndexChange.Delete("gone"));
        assertThat(change.indexes().get(1))
                .isEqualTo(new IndexChange.Update(
                        "old", new Throughput(3, 4), new Throughput(-1, 0), new Throughput(0, 9)));
    }

    @Test
    void shouldIgnoreAttributeDefinitionsWhenNoIndexChanges() {
        TableChange change = read("{\"TableName\":\"orders\",\"DeletionProtectionEnabled\":true,"
                + "\"AttributeDefinitions\":[{\"AttributeName\":\"x\",\"AttributeType\":\"N\"}]}");

        assertThat(change.indexes()).isEmpty();
        assertThat(change.attributes()).isEmpty();
    }

    @Test
    void shouldWriteTheChangesOfVectorIndexesThatItReads() {
        String body = "{\"AttributeDefinitions\":[{\"AttributeName\":\"x\",\"AttributeType\":\"N\"}],"
                + "\"VectorIndexUpdates\":[{\"Create\":{\"IndexName\":\"near\",\"VectorAttribute\":"
                + "{\"AttributeName\":\"emb\"},\"SearchSchema\":[{\"AttributeName\":\"x\","
                + "\"SearchSchemaElementType\":\"HASH\"}],\"Projection\":{\"ProjectionType\":\"KEYS_ONLY\"},"
                + "\"Dimensions\":3,\"DistanceFunction\":\"COSINE\"}},{\"Delete\":{\"IndexName\":\"gone\"}}]}";

        TableChange change = read(body.replace("{\"AttributeD", "{\"TableName\":\"orders\",\"AttributeD"));
        JsonText out = new JsonText();
        TableChangeJson.write(out, change, TABLE);

        assertThat(new String(out.toBytes(), StandardCharsets.UTF_8)).isEqualTo(body);
        assertThat(change.indexes())
                .containsExactly(
                        new IndexChange.Create(new VectorIndex(
                                "near",
                                "emb",
                                3,
                                DistanceFunction.COSINE,
                                List.of(new SearchElement("x", SearchRole.HASH)),
                                new Projection(ProjectionType.KEYS_ONLY, List.of()))),
                        new IndexChange.DeleteVectors("gone"));
    }

    /** Columns: the changes, the expected error. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | ~One of GlobalSecondaryIndexUpdate.Update, GlobalSecondaryIndexUpdate.Create, "
                        + "GlobalSecondaryIndexUpdate.Delete must not be null",
                "{\"Delete\":{\"IndexName\":\"old\"}},{\"Update\":{\"IndexName\":\"old\"}} | One or more parameter "
                        + "values were invalid: Only one global secondary index update per index is allowed "
                        + "simultaneously. Index: old",
                "{\"Update\":{\"IndexName\":\"old\",\"ProvisionedThroughput\":{\"ReadCapacityUnits\":1000000000001,"
                        + "\"WriteCapacityUnits\":1}}} | Given value 1000000000001 for ReadCapacityUnits is out of "
                        + "bounds for index old",
                "{\"Create\":{\"IndexName\":\"new\",\"KeySchema\":[{\"AttributeName\":\"y\",\"KeyType\":\"HASH\"}],"
                        + "\"Projection\":{\"ProjectionType\":\"ALL\"}}} | ~Some index key attributes are not defined "
                        + "in AttributeDefinitions. Keys: [y], AttributeDefinitions: [x]",
                "{\"Create\":{\"IndexName\":\"new\",\"KeySchema\":[{\"AttributeName\":\"x\",\"KeyType\":\"HASH\"}],"
                        + "\"Projection\":{}}} | ~Unknown ProjectionType: null",
            })
    void shouldRejectBadChanges(String changes, String message) {
        String body = "{\"TableName\":\"orders\",\"AttributeDefinitions\":[{\"AttributeName\":\"x\","
                + "\"AttributeType\":\"S\"}],\"GlobalSecondaryIndexUpdates\":[" + changes + "]}";

        assertThat(catchThrowableOfType(ApiError.class, () -> read(body))).hasMessage(message.replace("~", INVALID));
    }

    @Test
    void shouldRejectAnAttributeThatIsDefinedTwice() {
        String definition = "{\"AttributeName\":\"x\",\"AttributeType\":\"S\"}";
        String body = "{\"TableName\":\"orders\",\"AttributeDefinitions\":[" + definition + ","
                + definition.replace("\"S\"", "\"N\"") + "],\"GlobalSecondaryIndexUpdates\":[" + DELETE + "]}";

        assertThat(catchThrowableOfType(ApiError.class, () -> read(body)))
                .hasMessageStartingWith("Attribute Name is duplicated: ");
    }

    private static TableChange read(String body) {
        return TableChangeJson.read(RequestReader.read(SHAPE, body.getBytes(StandardCharsets.UTF_8)));
    }
}
