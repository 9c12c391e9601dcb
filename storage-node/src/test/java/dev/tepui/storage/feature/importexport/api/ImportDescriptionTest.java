package dev.tepui.storage.feature.importexport.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportDescriptionTest {
    private static final ApiModel MODEL = ApiModel.load(Set.of("ImportTable", "CreateTable"));
    private static final String TABLE = """
            {"TableName":"people","BillingMode":"PAY_PER_REQUEST",
             "AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"}],
             "KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]}""";
    private static final String REQUEST =
            "{\"S3BucketSource\":{\"S3Bucket\":\"mine\"},\"InputFormat\":\"CSV\",\"TableCreationParameters\":" + TABLE
                    + "}";

    private final InMemoryPool pool = new InMemoryPool();
    private final ImportDescription description =
            new ImportDescription(new ImportExportJobs(pool, null, MODEL, "us-east-1"));

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShowTheEndOfAnImportOnlyOnceItsTableIsActive(boolean hasErrors) {
        byte[] json = TABLE.getBytes(StandardCharsets.UTF_8);
        TableDefinition definition =
                TableDefinitionJson.definition(RequestReader.read(MODEL.input("CreateTable"), json));
        Table table = pool.create(definition, json, null).toCompletableFuture().join();
        Job.Status status = hasErrors ? Job.Status.FAILED : Job.Status.COMPLETED;
        Job job = new Job(
                "01764000000125-0000000a",
                new Job.Import(table.number(), REQUEST),
                1,
                Collections.emptySortedSet(),
                status,
                1000,
                2000,
                Job.Counts.NONE,
                hasErrors ? new Job.Failure("ItemValidationError", "Some items were rejected") : null);

        pool.setStatus("people", Table.Status.CREATING);
        assertThat(described(job)).contains("IN_PROGRESS").doesNotContain(status.name(), "EndTime", "FailureCode");

        pool.setStatus("people", Table.Status.ACTIVE);
        assertThat(described(job)).contains(status.name(), "EndTime").doesNotContain("IN_PROGRESS");

        pool.remove("people");
        assertThat(described(job)).doesNotContain("IN_PROGRESS");
    }

    /** The responses of DescribeImport and ListImports. */
    private String described(Job job) {
        JsonText out = new JsonText();
        description.write(out, job, pool.current());
        description.writeSummary(out, job);
        return new String(out.toBytes(), StandardCharsets.UTF_8);
    }
}
