package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.model.identity.Grant;
import dev.tepui.storage.model.identity.Permission;
import dev.tepui.storage.model.identity.Principal.ServiceAccount;
import dev.tepui.storage.pool.control.provisioning.AccessReviews;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node's cache of RBAC decisions against a fake operator whose responses the test controls. */
@IntegrationTest
class GrantCacheTest {
    private static final ServiceAccount SHOP = new ServiceAccount("shop", "orders", "session", "ASIA1", null);
    private static final ServiceAccount BANK = new ServiceAccount("bank", "orders", "session", "ASIA2", null);
    private static final Grant READ = new Grant(Permission.READ_ITEMS, "orders");
    private static final long EPOCH = 1_766_563_200_000L;

    @TempDir
    Path directory;

    private final VirtualTime time = new VirtualTime();
    private final Set<String> allowed = new HashSet<>();
    private final List<String> asked = new ArrayList<>();
    private final Map<String, GrantCache> others = new TreeMap<>();
    private boolean isThere = true;
    private CompletableFuture<Void> responding = CompletableFuture.completedFuture(null);

    private GrantCache rights() {
        return rights("rights");
    }

    /** The cache of a member that stores its decisions in the given file. Its peers are those in {@link #others}. */
    private GrantCache rights(String file) {
        AccessReviews operator = (user, grants) -> {
            asked.add(user + " " + grants.size());
            return responding.thenApply(now -> {
                if (!isThere) {
                    throw new Groups.UnavailableException("connection refused");
                }
                return grants.stream()
                        .map(grant -> allowed.contains(user + " " + grant.table()))
                        .toList();
            });
        };
        return new GrantCache(
                operator,
                new PeerGrantExchange(() -> List.copyOf(others.keySet()), new MemberMessages()),
                time,
                new GrantCacheFile(directory.resolve(file), () -> EPOCH + time.nowMillis(), time, Runnable::run));
    }

    /** Delivers messages between members immediately. */
    private final class MemberMessages implements Messenger {
        @Override
        public void handle(Handler handler) {
            throw new UnsupportedOperationException("members are asked directly");
        }

        @Override
        public CompletionStage<byte[]> send(String address, byte[] request, Duration timeout) {
            GrantCache other = others.get(address);
            return other != null
                    ? other.handle(request)
                    : CompletableFuture.failedFuture(new NotSentException("connection refused"));
        }
    }

    private static Object respond(CompletionStage<Boolean> stage) {
        CompletableFuture<Boolean> future = stage.toCompletableFuture();
        return !future.isDone()
                ? "nothing yet"
                : future.isCompletedExceptionally() ? ((ApiError) future.exceptionNow()).type() : future.join();
    }

    @Test
    void shouldReviewAGrantOnceAMinute() {
        GrantCache rights = rights();
        allowed.add(SHOP.user() + " orders");

        assertThat(rights.cachedDecision(SHOP, READ)).isNull();
        assertThat(respond(rights.ask(SHOP, READ))).isEqualTo(true);
        assertThat(rights.cachedDecision(BANK, READ))
                .as("a ServiceAccount of the same name elsewhere")
                .isNull();

        asked.clear();
        for (int second = 0; second < 60; second++) {
            assertThat(rights.cachedDecision(SHOP, READ)).isTrue();
            time.pass(1_000);
        }
        assertThat(asked).as("renewed before it ends, while it is used").hasSize(1);
    }

    @Test
    void shouldNoticeARevocationWithinAMinute() {
        GrantCache rights = rights();
        allowed.add(SHOP.user() + " orders");
        rights.ask(SHOP, READ);
        allowed.clear();

        time.pass(GrantCache.GRANT_TTL_MILLIS - 1);
        assertThat(rights.cachedDecision(SHOP, READ)).as("asked for again").isTrue();
        assertThat(rights.cachedDecision(SHOP, READ)).isFalse();

        allowed.add(SHOP.user() + " orders");
        time.pass(GrantCache.DENIAL_TTL_MILLIS - 1);
        assertThat(rights.cachedDecision(SHOP, READ)).isFalse();
        time.pass(1);
        assertThat(rights.cachedDecision(SHOP, READ)).as("must be asked").isNull();
        assertThat(respond(rights.ask(SHOP, READ))).isEqualTo(true);

        time.pass(GrantCache.GRANT_TTL_MILLIS);
        assertThat(rights.cachedDecision(SHOP, READ))
                .as("has not been used for a minute")
                .isNull();
    }

    @Test
    void shouldKeepTheLastGrantWhileTheOperatorIsUnavailable() {
        GrantCache rights = rights();
        allowed.add(SHOP.user() + " orders");
        rights.ask(SHOP, READ);
        isThere = false;

        time.pass(GrantCache.GRANT_TTL_MILLIS);
        assertThat(respond(rights.ask(SHOP, READ))).isEqualTo(true);
        asked.clear();
        for (int request = 0; request < 1_000; request++) {
            assertThat(rights.cachedDecision(SHOP, READ)).isTrue();
        }
        assertThat(asked)
                .as("requests do not each contact the unavailable operator")
                .isEmpty();
        assertThat(respond(rights.ask(BANK, READ)))
                .as("never been here")
                .isEqualTo(ApiError.Type.INTERNAL_SERVER_ERROR);

        time.pass(GrantCache.OUTAGE_TTL_MILLIS - 2 * GrantCache.GRANT_TTL_MILLIS);
        assertThat(respond(rights.ask(SHOP, READ))).isEqualTo(true);
        time.pass(GrantCache.GRANT_TTL_MILLIS);
        assertThat(rights.cachedDecision(SHOP, READ)).isNull();
        assertThat(respond(rights.ask(SHOP, READ))).isEqualTo(ApiError.Type.INTERNAL_SERVER_ERROR);

        isThere = true;
        time.pass(10_000);
        assertThat(respond(rights.ask(BANK, READ))).isEqualTo(false);
    }

    @Test
    void shouldRememberOverARestart() throws Exception {
        GrantCache before = rights();
        long now = EPOCH + time.nowMillis();
        allowed.add(SHOP.user() + " orders");
        before.ask(SHOP, READ);
        before.ask(SHOP, new Grant(Permission.LIST_TABLES, null));
        before.ask(BANK, READ);
        time.pass(10_000);
        assertThat(Files.readAllLines(directory.resolve("rights")))
                .containsExactlyInAnyOrder(
                        "rights/1",
                        now + " shop orders READ_ITEMS orders",
                        now + " shop orders LIST_TABLES * denied",
                        now + " bank orders READ_ITEMS orders denied");

        isThere = false;
        GrantCache after = rights();
        assertThat(isAllowed(after)).isTrue();
        time.pass(GrantCache.GRANT_TTL_MILLIS);
        assertThat(respond(after.ask(SHOP, READ))).isEqualTo(true);
        assertThat(respond(after.ask(BANK, READ))).isEqualTo(ApiError.Type.INTERNAL_SERVER_ERROR);

        Files.writeString(directory.resolve("rights"), "rights/1\nhalf a li");
        assertThat(rights().cachedDecision(SHOP, READ)).as("of a damaged file").isNull();
    }

    @Test
    void shouldLearnFromOtherMembersWhileTheOperatorIsUnavailable() {
        GrantCache first = rights("first");
        GrantCache second = rights("second");
        GrantCache own = rights("own");
        allowed.add(SHOP.user() + " orders");
        first.ask(SHOP, READ);
        second.ask(SHOP, READ);
        second.ask(BANK, READ);
        time.pass(GrantCache.GRANT_TTL_MILLIS);
        others.put("a:8010", first);
        others.put("b:8010", second);
        // An unreachable member.
        others.put("c:8010", null);

        isThere = false;
        assertThat(respond(own.ask(SHOP, READ))).isEqualTo(true);
        assertThat(own.cachedDecision(SHOP, READ))
                .as("automatically from now on")
                .isTrue();
        assertThat(respond(own.ask(BANK, READ)))
                .as("a no that is too old")
                .isEqualTo(ApiError.Type.INTERNAL_SERVER_ERROR);

        isThere = true;
        allowed.clear();
        time.pass(GrantCache.GRANT_TTL_MILLIS);
        second.ask(SHOP, READ);
        isThere = false;
        assertThat(respond(rights("another").ask(SHOP, READ)))
                .as("the latest response applies")
                .isEqualTo(false);
    }

    @Test
    void shouldNotRegainARevokedGrantFromAStaleMember() {
        GrantCache other = rights("other");
        GrantCache own = rights("own");
        allowed.add(SHOP.user() + " orders");
        other.ask(SHOP, READ);
        time.pass(1_000);
        allowed.clear();
        assertThat(respond(own.ask(SHOP, READ))).isEqualTo(false);

        others.put("a:8010", other);
        isThere = false;
        time.pass(GrantCache.DENIAL_TTL_MILLIS);
        assertThat(respond(own.ask(SHOP, READ))).isEqualTo(ApiError.Type.INTERNAL_SERVER_ERROR);
    }

    /** Decides as a request does. */
    private static boolean isAllowed(GrantCache member) {
        Boolean cached = member.cachedDecision(SHOP, READ);
        return cached == null ? respond(member.ask(SHOP, READ)).equals(true) : cached;
    }

    /** A member that has cached and stored the grant. */
    private GrantCache granted(String file) {
        GrantCache member = rights(file);
        allowed.add(SHOP.user() + " orders");
        member.ask(SHOP, READ);
        time.pass(5_000);
        return member;
    }

    @Test
    void shouldSendARevocationToMembersThatHaveTheGrant() {
        GrantCache other = granted("other");
        others.put("a:8010", other);
        allowed.clear();

        assertThat(isAllowed(rights("witness"))).isFalse();
        isThere = false;

        assertThat(isAllowed(other)).isFalse();
        assertThat(isAllowed(rights("other"))).as("after its restart").isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 78_000})
    void shouldNotUseAStoredGrantThatWasRevokedWhileTheMemberWasDown(long downMillis) {
        granted("restarting");
        GrantCache witness = rights("witness");
        allowed.clear();
        witness.ask(SHOP, READ);
        time.pass(downMillis);
        others.put("a:8010", witness);
        isThere = false;
        GrantCache restarted = rights("restarting");
        restarted.ask(BANK, READ);

        assertThat(isAllowed(restarted)).isFalse();
    }

    @Test
    void shouldKeepARevocationOverARestartAlthoughAPartitionedMemberStillHasTheGrant() {
        GrantCache partitioned = granted("partitioned");
        GrantCache witness = granted("witness");
        allowed.clear();
        witness.ask(SHOP, READ);
        isThere = false;
        GrantCache restarted = rights("witness");
        time.pass(78_000);
        others.put("a:8010", partitioned);
        others.put("b:8010", restarted);

        assertThat(isAllowed(restarted)).isFalse();
        assertThat(isAllowed(partitioned)).as("once the partition has healed").isFalse();

        isThere = true;
        allowed.add(SHOP.user() + " orders");
        time.pass(GrantCache.DENIAL_TTL_MILLIS);
        assertThat(isAllowed(restarted)).as("granted again").isTrue();
    }

    @Test
    void shouldPreferARevocationToAGrantThatWasInFlight() {
        GrantCache slow = granted("slow");
        others.put("a:8010", slow);
        CompletableFuture<Void> late = new CompletableFuture<>();
        responding = late;
        CompletionStage<Boolean> renewal = slow.ask(SHOP, READ);
        time.pass(1_000);
        responding = CompletableFuture.completedFuture(null);
        allowed.clear();
        rights("witness").ask(SHOP, READ);

        allowed.add(SHOP.user() + " orders");
        late.complete(null);

        assertThat(respond(renewal)).isEqualTo(false);
    }

    @Test
    void shouldBatchConcurrentReviews() {
        GrantCache rights = rights();
        responding = new CompletableFuture<>();
        List<CompletionStage<Boolean>> responses = new ArrayList<>(IntStream.range(0, 150)
                .mapToObj(i -> rights.ask(SHOP, new Grant(Permission.READ_ITEMS, "table-" + i)))
                .toList());
        responses.add(rights.ask(SHOP, new Grant(Permission.READ_ITEMS, "table-0")));
        assertThat(asked).as("one review is in flight and the others wait").containsExactly(SHOP.user() + " 1");

        responding.complete(null);
        assertThat(responses)
                .allSatisfy(response -> assertThat(respond(response)).isEqualTo(false));
        assertThat(asked)
                .hasSize(9)
                .startsWith(SHOP.user() + " 1", SHOP.user() + " 20")
                .endsWith(SHOP.user() + " 9");
    }

    @Test
    void shouldLimitTheNumberOfQueuedReviews() {
        GrantCache rights = rights();
        responding = new CompletableFuture<>();
        for (int i = 0; i <= 1_000; i++) {
            rights.ask(SHOP, new Grant(Permission.READ_ITEMS, "table-" + i));
        }
        assertThat(respond(rights.ask(SHOP, new Grant(Permission.READ_ITEMS, "one-more"))))
                .isEqualTo(ApiError.Type.THROTTLING);
        assertThat(respond(rights.ask(BANK, READ)))
                .as("others are not affected")
                .isEqualTo("nothing yet");
    }
}
