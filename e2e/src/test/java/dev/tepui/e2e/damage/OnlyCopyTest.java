package dev.tepui.e2e.damage;

import static dev.tepui.e2e.damage.SupervisedPool.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.e2e.process.DiskFault;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.InternalServerErrorException;

/** A pool of one member loses no acknowledged write that its disk still holds. */
@SystemTest
@Timeout(600)
class OnlyCopyTest {
    private static final int ITEM = 7;

    @TempDir
    Path directory;

    private SupervisedPool pool;
    private Application application;
    private DynamoDbClient client;

    /** The documents are only in table files. With this reserve, no flush or compaction follows. */
    @BeforeEach
    void start() throws IOException {
        pool = new SupervisedPool(
                directory, PoolSetup.ofSize(1).withReserve(1 << 30).withFaultyDisks());
        application = new Application(pool.addresses());
        client = pool.clientOf(0);
        pool.whileStopped(List.of(0), true, () -> {});
        pool.awaitHealthy();
    }

    @AfterEach
    void stop() {
        pool.close();
        application.close();
        client.close();
    }

    @Test
    void shouldNotReplayAFailedWriteOverAnAcknowledgedOne() throws IOException {
        BadBlock.inDocument(pool, 0, DiskFault.READ_ERRORS, ITEM);
        assertThatThrownBy(() -> claim("failed")).isInstanceOf(InternalServerErrorException.class);
        pool.disk(0).heal();
        SupervisedPool.retry("the second write succeeds", () -> claim("acknowledged"));

        pool.whileStopped(List.of(0), false, () -> {});

        SupervisedPool.retry(
                "the member serves a read",
                () -> assertThat(client.getItem(get -> get.tableName(Application.DOCUMENTS)
                                        .key(Application.key(ITEM))
                                        .consistentRead(true))
                                .item()
                                .get("claimant"))
                        .isEqualTo(AttributeValue.fromS("acknowledged")));
    }

    private void claim(String claimant) {
        client.updateItem(update -> update.tableName(Application.DOCUMENTS)
                .key(Application.key(ITEM))
                .conditionExpression("attribute_not_exists(claimant)")
                .updateExpression("SET claimant = :claimant")
                .expressionAttributeValues(Map.of(":claimant", AttributeValue.fromS(claimant))));
    }

    /** The errors outlast the 20 seconds after which they count as damage. */
    @Slow
    @Test
    void shouldWaitWithTheReplayOfAcknowledgedWritesUntilReadErrorsEnd() throws IOException {
        IntStream.range(0, 3 * ITEM).forEach(application::increment);
        List<BadBlock> blocks = new ArrayList<>();

        pool.whileStopped(
                List.of(0), false, () -> blocks.addAll(BadBlock.inDocument(pool, 0, DiskFault.READ_ERRORS, ITEM)));
        patiently("the replay has met the error").until(() -> blocks.stream().anyMatch(BadBlock::wasMet));
        SupervisedPool.letPass(Duration.ofSeconds(40));
        pool.disk(0).heal();

        RecoveryChecks.assertRecovered(pool, application);
    }
}
