package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class TimeMarkerTest {
    private static final long BEGIN = 1_764_000_000_300L;
    private static final long SECOND = 1_764_000_000_000L;

    private static final Table TABLE = new Table(
            1,
            "id",
            new TableDefinition(
                    "orders",
                    List.of(new AttributeDefinition("pk", KeyType.S)),
                    List.of(new KeyElement("pk", Role.HASH)),
                    List.of(),
                    List.of(),
                    BillingMode.PAY_PER_REQUEST,
                    null,
                    Options.NONE),
            Table.Status.ACTIVE,
            null,
            0);

    private final VirtualTime time = new VirtualTime();
    private final long began = time.nowMillis();
    private final Map<Integer, List<Long>> marks = new TreeMap<>();
    private final List<CompletableFuture<Reply>> silent = new ArrayList<>();
    private Set<Integer> led = Set.of(0, 1, 2);
    private Table table = TABLE.archivedAs("backup-1");
    private boolean clockIsKnown = true;
    private boolean responses = true;

    private TimeMarker start() {
        TimeMarker marking = new TimeMarker(
                new Marked(),
                () -> new Catalogue(1, new TreeMap<>(Map.of("orders", table))),
                group -> led.contains(group),
                new FakePoolTime(
                        () -> clockIsKnown ? OptionalLong.of(BEGIN + time.nowMillis() - began) : OptionalLong.empty()),
                time);
        marking.start();
        return marking;
    }

    @Test
    void shouldMarkEachWholeSecondOnce() {
        TimeMarker marking = start();
        time.pass(3_000);

        List<Long> seconds = List.of(SECOND, SECOND + 1_000, SECOND + 2_000, SECOND + 3_000);
        assertThat(marks).isEqualTo(Map.of(0, seconds, 1, seconds, 2, seconds));
        marking.close();
        time.pass(3_000);
        assertThat(marks.get(0)).hasSize(4);
    }

    /** A new leader marks the second at once, so that its first writes do not get its predecessor's time. */
    @Test
    void shouldMarkOnlyOnLeaders() {
        led = Set.of(1);
        start();
        time.pass(1_000);
        led = Set.of(2);
        time.pass(1_000);

        assertThat(marks)
                .isEqualTo(Map.of(1, List.of(SECOND, SECOND + 1_000), 2, List.of(SECOND + 1_000, SECOND + 2_000)));
    }

    @Test
    void shouldMarkNothingWithoutArchives() {
        table = TABLE;
        start();
        time.pass(5_000);
        assertThat(marks).isEmpty();

        table = TABLE.archivedAs("backup-1");
        time.pass(1_000);
        assertThat(marks.get(0)).containsExactly(SECOND + 6_000);
    }

    @Test
    void shouldWaitUntilTheTimeIsKnown() {
        clockIsKnown = false;
        start();
        time.pass(1_500);
        assertThat(marks).isEmpty();

        clockIsKnown = true;
        time.pass(2_000);
        assertThat(marks.get(0)).startsWith(SECOND + 2_000);
    }

    @Test
    void shouldNotQueueMarksForAnUnresponsiveGroup() {
        responses = false;
        start();
        time.pass(5_000);
        assertThat(marks.get(0)).containsExactly(SECOND);

        silent.forEach(response -> response.completeExceptionally(new Groups.UnavailableException("no majority")));
        responses = true;
        time.pass(1_000);
        assertThat(marks.get(0)).containsExactly(SECOND, SECOND + 5_000, SECOND + 6_000);
    }

    /** Records the time marks. */
    private final class Marked implements Groups {
        @Override
        public GroupLayout layout() {
            return GroupLayout.of(3);
        }

        @Override
        public long appliedIndex(int group) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            marks.computeIfAbsent(group, none -> new ArrayList<>()).add(((Command.MarkTime) command).atMillis());
            CompletableFuture<Reply> response = new CompletableFuture<>();
            if (responses) {
                response.complete(new Reply.Done());
            } else {
                silent.add(response);
            }
            return response;
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            throw new UnsupportedOperationException();
        }
    }
}
