package dev.tepui.storage.feature.dax.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.feature.dax.value.AttributeLists;
import dev.tepui.storage.feature.dax.value.UnknownListException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.testing.IntegrationTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@IntegrationTest
class CatalogueAttributeListsTest {
    private static final List<String> NAMES = List.of("state", "total");

    private final InMemoryPool pool = new InMemoryPool();
    private final CatalogueAttributeLists lists = new CatalogueAttributeLists(pool, pool);

    @BeforeEach
    void upgrade() {
        raise(PoolVersion.NEWEST);
    }

    private void raise(int version) {
        pool.write(Replica.CATALOGUE, new Command.RaiseVersion(version))
                .toCompletableFuture()
                .join();
    }

    /** Acts like a real caller: retries once the list is known. */
    private static <T> T known(Supplier<T> question) {
        try {
            return question.get();
        } catch (UnknownListException unknown) {
            unknown.known().toCompletableFuture().join();
            return question.get();
        }
    }

    private static CompletableFuture<Void> unknown(ThrowingCallable question) {
        return catchThrowableOfType(UnknownListException.class, question)
                .known()
                .toCompletableFuture();
    }

    private static void assertRejects(ThrowingCallable question, ApiError.Type type, String message) {
        assertThatThrownBy(unknown(question)::join)
                .cause()
                .isInstanceOfSatisfying(
                        ApiError.class, error -> assertThat(error.type()).isEqualTo(type))
                .hasMessageContaining(message);
    }

    @Test
    void shouldResolveANumberIdenticallyOnEveryMember() {
        long number = known(() -> lists.number(NAMES));

        CatalogueAttributeLists other = new CatalogueAttributeLists(pool, pool);
        assertThat(other.names(number)).isEqualTo(NAMES);
        assertThat(other.number(NAMES)).isEqualTo(number);
        assertThat(lists.number(new ArrayList<>(NAMES))).isEqualTo(number);
        assertThat(known(() -> lists.number(List.of("total")))).isNotEqualTo(number);
    }

    @Test
    void shouldKnowTheEmptyListWithoutAsking() {
        raise(PoolVersion.FIRST);

        assertThat(lists.number(List.of())).isEqualTo(AttributeLists.EMPTY);
        assertThat(lists.names(AttributeLists.EMPTY)).isEmpty();
    }

    /** A client may send this member a number that it has just received from another one. */
    @Test
    void shouldCatchUpWithOtherMembers() {
        pool.freezeCurrent(true);
        CompletableFuture<Void> kept = unknown(() -> lists.number(NAMES));
        assertThat(kept).isCompleted();
        assertThatThrownBy(() -> lists.number(NAMES)).isInstanceOf(UnknownListException.class);
        pool.freezeCurrent(false);
        long number = lists.number(NAMES);

        pool.freezeCurrent(true);
        assertThat(lists.names(number)).isEqualTo(NAMES);
        assertThat(lists.number(NAMES)).isEqualTo(number);
    }

    @Test
    void shouldCoalesceConcurrentLookups() {
        List<Runnable> waiting = new ArrayList<>();
        pool.respondOn(waiting::add);
        CompletableFuture<Void> first = unknown(() -> lists.number(NAMES));
        CompletableFuture<Void> second = unknown(() -> lists.number(new ArrayList<>(NAMES)));
        CompletableFuture<Void> other = unknown(() -> lists.number(List.of("total")));

        assertThat(second).isSameAs(first).isNotDone();
        assertThat(waiting).hasSize(2);
        while (!waiting.isEmpty()) {
            waiting.removeFirst().run();
        }
        assertThat(first).isCompleted();
        assertThat(other).isCompleted();
        assertThat(lists.names(lists.number(NAMES))).isEqualTo(NAMES);
    }

    @Test
    void shouldRejectUnassignedNumbers() {
        assertRejects(() -> lists.names(2), ApiError.Type.VALIDATION, "does not know the attribute list 2");
        assertRejects(() -> lists.names(-1), ApiError.Type.VALIDATION, "does not know the attribute list -1");
    }

    @Test
    void shouldRejectAListWithADuplicateName() {
        assertRejects(() -> lists.number(List.of("a", "a")), ApiError.Type.VALIDATION, "duplicate name");
    }

    /** A hash table with linear probing would need minutes for these names. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldCheckNamesWithAdjacentHashCodesInBoundedTime() {
        List<String> names = IntStream.range(0, 250_000)
                .mapToObj(i -> new String(new char[] {(char) ('a' + i / 500), (char) ('a' + i % 500)}))
                .toList();

        assertRejects(() -> lists.number(names), ApiError.Type.VALIDATION, "too many different");
    }

    /** One item can have this many names, but it must not use up the space of all other lists. */
    @Test
    void shouldRejectAListWhoseNamesAreData() {
        List<String> names =
                IntStream.range(0, 40_000).mapToObj(Integer::toString).toList();

        assertRejects(() -> lists.number(names), ApiError.Type.VALIDATION, "Do not use data");
    }

    @Test
    void shouldRejectTooManyListsAndKeepServingExistingOnes() {
        long number = known(() -> lists.number(NAMES));
        int megabytes = (int) (CatalogueAttributeLists.MAX_BYTES >> 20);
        for (int i = 1; i < megabytes; i++) {
            List<String> large = List.of(i + "x".repeat(1 << 20));
            assertThat(known(() -> lists.number(large))).isNotEqualTo(number);
        }
        List<String> last = List.of("y".repeat(1 << 20));

        assertRejects(() -> lists.number(last), ApiError.Type.VALIDATION, "too many different sets of attribute names");
        assertThat(new CatalogueAttributeLists(pool, pool).number(NAMES)).isEqualTo(number);
        assertThat(known(() -> lists.number(List.of("small")))).isNotEqualTo(number);
    }

    @Test
    void shouldLeaveRoomForOtherTenants() {
        long number = known(() -> lists.number(ofTenant("111111111111", "first")));

        assertRejects(
                () -> lists.number(ofTenant("111111111111", "second")), ApiError.Type.VALIDATION, "too many different");
        assertThat(known(() -> lists.number(ofTenant("222222222222", "first")))).isNotEqualTo(number);
    }

    private static List<String> ofTenant(String account, String name) {
        return List.of(new Account(account).qualify(name), "x".repeat(600_000));
    }

    /** A lookup may follow a write, so the error must not claim that nothing changed. */
    @Test
    void shouldReportATemporarilyUnavailableLookup() {
        pool.fail(() -> new Groups.UnavailableException("no leader"));
        assertRejects(() -> lists.number(NAMES), ApiError.Type.INTERNAL_SERVER_ERROR, "cannot be resolved");
        assertRejects(() -> lists.names(7), ApiError.Type.INTERNAL_SERVER_ERROR, "cannot be resolved");

        pool.fail(null);
        assertThat(lists.names(known(() -> lists.number(NAMES)))).isEqualTo(NAMES);
    }
}
