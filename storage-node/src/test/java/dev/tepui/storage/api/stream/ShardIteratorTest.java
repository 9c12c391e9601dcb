package dev.tepui.storage.api.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.operation.AccountScope;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.SequenceNumber;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The opaque values that clients store: iterators and sequence numbers. */
class ShardIteratorTest {
    private static final ShardIterator ITERATOR = new ShardIterator(
            new StreamArn("orders", "2025-11-24T16:00:00.125"), 7, 3, new Position(300, 2), 1_764_000_000_125L);

    @Test
    void shouldRoundTrip() {
        assertThat(ShardIterator.parse(ITERATOR.text(), ITERATOR.issuedAtMillis()))
                .isEqualTo(ITERATOR);
    }

    @Test
    void shouldExpireAfterAQuarterOfAnHour() {
        long last = ITERATOR.issuedAtMillis() + 15 * 60_000;

        assertThat(ShardIterator.parse(ITERATOR.text(), last)).isEqualTo(ITERATOR);
        assertThatThrownBy(() -> ShardIterator.parse(ITERATOR.text(), last + 1))
                .isInstanceOfSatisfying(
                        ApiError.class, error -> assertThat(error.type()).isEqualTo(ApiError.Type.EXPIRED_ITERATOR));
    }

    /** Authorization must see the same stream as the operation that reads the iterator. */
    @Test
    void shouldNameTheStreamRegardlessOfTheIssueTime() {
        for (long time : new long[] {Long.MIN_VALUE, Long.MIN_VALUE + 1, -1, 0, Long.MAX_VALUE}) {
            String text = ITERATOR.movedTo(ITERATOR.after(), time).text();
            assertThat(ShardIterator.streamOf(text)).isEqualTo("orders/stream/2025-11-24T16:00:00.125");
            if (time <= 0) {
                assertThatThrownBy(() -> ShardIterator.parse(text, ITERATOR.issuedAtMillis()))
                        .hasMessageStartingWith("Iterator expired");
            }
        }
    }

    @Test
    void shouldRejectMalformedIterators() {
        RandomGenerator random = Seed.random(ShardIteratorTest.class);
        byte[] good = Base64.getUrlDecoder().decode(ITERATOR.text());
        for (int i = 0; i < 2_000; i++) {
            byte[] bad = Arrays.copyOf(good, random.nextInt(good.length));
            for (byte[] bytes : new byte[][] {bad, garbage(random)}) {
                String text = Base64.getUrlEncoder().encodeToString(bytes);
                assertThatThrownBy(() -> ShardIterator.parse(text, ITERATOR.issuedAtMillis()))
                        .isInstanceOfSatisfying(
                                ApiError.class, error -> assertThat(error).hasMessage("Invalid ShardIterator"));
            }
        }
        for (String text : new String[] {"", " ", "?", "nonsense", "äöü"}) {
            assertThatThrownBy(() -> ShardIterator.parse(text, 0)).hasMessage("Invalid ShardIterator");
        }
    }

    @Test
    void shouldRejectImpossiblePositions() {
        for (Position impossible : new Position[] {new Position(-1, 0), new Position(1, -1)}) {
            String text =
                    ITERATOR.movedTo(impossible, ITERATOR.issuedAtMillis()).text();
            assertThatThrownBy(() -> ShardIterator.parse(text, ITERATOR.issuedAtMillis()))
                    .hasMessage("Invalid ShardIterator");
        }
    }

    private static byte[] garbage(RandomGenerator random) {
        byte[] garbage = new byte[random.nextInt(100)];
        random.nextBytes(garbage);
        return garbage;
    }

    @Test
    void shouldNumberPositionsInTheirOrder() {
        Position[] positions = {
            Position.START,
            new Position(0, 1),
            Position.endOf(0),
            new Position(1, 0),
            new Position(Long.MAX_VALUE, Integer.MAX_VALUE)
        };
        for (int i = 0; i < positions.length; i++) {
            String number = SequenceNumber.of(positions[i]);
            assertThat(number).hasSizeBetween(21, 40).containsOnlyDigits();
            assertThat(SequenceNumber.parse(number)).isEqualTo(positions[i]);
            if (i > 0) {
                assertThat(number).isGreaterThan(SequenceNumber.of(positions[i - 1]));
            }
        }
        assertThat(SequenceNumber.before(new Position(5, 1))).isEqualTo(new Position(5, 0));
        assertThat(SequenceNumber.before(new Position(5, 0))).isEqualTo(Position.endOf(4));
    }

    @Test
    void shouldRejectMalformedSequenceNumbers() {
        for (String number :
                new String[] {"000000000000000000000", "1".repeat(29), "1" + "9".repeat(29), "x".repeat(30)}) {
            assertThatThrownBy(() -> SequenceNumber.parse(number)).hasMessage("Invalid SequenceNumber for the shard");
        }
    }

    @Test
    void shouldReadArnsOfAnyRegion() {
        StreamArn arn = new StreamArn("orders", "2025-11-24T16:00:00.125");

        assertThat(StreamArn.of(AccountScope.confinedTo(Account.OWNER), arn.in("us-east-1")))
                .isEqualTo(arn);
        assertThat(StreamArn.of(AccountScope.confinedTo(Account.OWNER), arn.in("elsewhere")))
                .isEqualTo(arn);
        for (String invalid : List.of(
                "arn:aws:dynamodb:us-east-1:000000000000:table/orders",
                "arn:aws:kinesis:us-east-1:000000000000:table/orders/stream/x",
                "nonsense")) {
            assertThatThrownBy(() -> StreamArn.of(AccountScope.confinedTo(Account.OWNER), invalid))
                    .hasMessage("Invalid StreamArn");
        }
    }
}
