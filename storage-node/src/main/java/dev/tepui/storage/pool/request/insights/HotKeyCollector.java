package dev.tepui.storage.pool.request.insights;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Collects the traffic of a table's keys from all members and merges it.
 *
 * @param counters this member's counters
 * @param members the pool's current members
 */
public record HotKeyCollector(KeyCounters counters, Supplier<List<Member>> members, Member self, Messenger messenger) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * The merged traffic.
     *
     * @param members the number of members in the pool
     * @param unreachable the host names of the members whose traffic is missing
     */
    public record Report(KeyTraffic traffic, int members, List<String> unreachable) {}

    /** Registers the handler of other members' requests. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.register(this::handle, MessageKind.KEY_TRAFFIC);
    }

    private CompletionStage<byte[]> handle(byte[] message) {
        BinaryReader in = new BinaryReader(message, 1);
        KeyCounters.Id id = new KeyCounters.Id(in.getInt(), in.getLong());
        in.expectEnd();
        return CompletableFuture.completedFuture(counters.traffic(id).encode());
    }

    /**
     * Collects the traffic of a table or index. It must have Contributor Insights enabled, which implies that all
     * members know the message.
     */
    public CompletionStage<Report> collect(Table table, String indexOrNull) {
        KeyCounters.Id id = Objects.requireNonNull(KeyCounters.Id.of(table, indexOrNull));
        Map<Member, CompletableFuture<KeyTraffic>> responses = new LinkedHashMap<>();
        members.get().forEach(member -> responses.put(member, ask(member, id)));
        return CompletableFuture.allOf(responses.values().toArray(CompletableFuture[]::new))
                .handle((all, reportedAsUnreachable) -> report(responses));
    }

    private CompletableFuture<KeyTraffic> ask(Member member, KeyCounters.Id id) {
        if (member.address().equals(self.address())) {
            return CompletableFuture.completedFuture(counters.traffic(id));
        }
        byte[] request = new BinaryWriter(16)
                .putByte(MessageKind.KEY_TRAFFIC.code())
                .putInt(id.number())
                .putLong(id.changedAtMillis())
                .toByteArray();
        return messenger
                .send(member.address(), request, TIMEOUT)
                .thenApply(KeyTraffic::decode)
                .toCompletableFuture();
    }

    private static Report report(Map<Member, CompletableFuture<KeyTraffic>> responses) {
        List<KeyTraffic> parts = new ArrayList<>();
        List<String> unreachable = new ArrayList<>();
        responses.forEach((member, response) -> {
            if (response.isCompletedExceptionally()) {
                unreachable.add(member.host());
            } else {
                parts.add(response.join());
            }
        });
        return new Report(KeyTraffic.sum(parts), responses.size(), unreachable);
    }
}
