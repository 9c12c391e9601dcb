package dev.tepui.e2e.damage;

import static dev.tepui.e2e.damage.SupervisedPool.patiently;

import java.time.Duration;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** What must hold after a fault during which requests may have failed. */
final class RecoveryChecks {
    private static final Duration WHOLE_WITHIN = Duration.ofMinutes(2);

    /** Enough to have a key in every group. */
    private static final int KEYS = 12;

    private RecoveryChecks() {}

    /** The pool is whole within two minutes, and every member has every acknowledged write. */
    static void assertRecovered(SupervisedPool pool, Application application) {
        patiently("all members are ready, undamaged and accept writes")
                .atMost(WHOLE_WITHIN)
                .untilAsserted(() -> {
                    pool.assertHealthy();
                    write(pool, pool.members());
                });
        SupervisedPool.retry("the pool serves reads", application::assertNothingLost);
        for (int member : pool.members()) {
            // An eventually consistent read shows the member's own replica.
            try (DynamoDbClient own = pool.clientOf(member)) {
                patiently("member " + member + " has all documents")
                        .untilAsserted(() -> application.assertCounters(own, false));
            }
        }
    }

    /** Every group accepts writes through each of these members within two minutes. */
    static void assertServes(SupervisedPool pool, List<Integer> members) {
        patiently("members " + members + " accept writes")
                .atMost(WHOLE_WITHIN)
                .untilAsserted(() -> write(pool, members));
    }

    private static void write(SupervisedPool pool, List<Integer> members) {
        for (int member : members) {
            try (DynamoDbClient client = pool.clientOf(member)) {
                for (int key = 0; key < KEYS; key++) {
                    Application.writeKey(client, key);
                }
            } catch (SdkException e) {
                // A timeout reports only the last failed assertion, and no exception.
                throw new AssertionError("member " + member + " has failed a write: " + e.getMessage(), e);
            }
        }
    }
}
