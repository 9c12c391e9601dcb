package dev.tepui.storage.pool.request.placement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the routers of members that a group has left, whose leader hints are stale. */
class MovedGroupTest {
    private static final MemberList MEMBERS = MemberList.parse("a/a0,a/a1,b/b0,b/b1,c/c0,c/c1", 1);
    private static final int GROUP = 0;
    private static final Read.GetItem READ = new Read.GetItem(new ItemKey(1, 0, new Bytes("key".getBytes(UTF_8))));
    private static final ReadReply RESPONSE = new ReadReply.ItemIs(new Bytes("item".getBytes(UTF_8)));

    /** Enough for a few attempts; the request deadline is ten seconds. */
    private static final long SOON_MILLIS = 1_000;

    private final VirtualTime time = new VirtualTime();
    private final Random random = new Random(1);
    private final FakeGroup group = new FakeGroup(GROUP, time, random, new Faults(), command -> command);
    private final FakeNetwork network = new FakeNetwork(time, random, new Faults());
    private final Map<String, Router> routers = new HashMap<>();
    private Placement placement = new Placement(1, MEMBERS, 2, List.of(new Placement.Place(0, 0)));

    /** Has a replica if its address is a member of the group. */
    private final class Local implements LocalReplicas {
        private final String address;

        Local(String address) {
            this.address = address;
        }

        @Override
        public Optional<Replica> replica(int ofGroup) {
            return group.members().contains(address) ? Optional.of(group.at(address)) : Optional.empty();
        }

        @Override
        public long appliedIndex(int ofGroup) {
            return group.index();
        }

        @Override
        public boolean serves(int ofGroup) {
            return false;
        }

        @Override
        public boolean mayMiss(int ofGroup, Read read, long known) {
            return false;
        }

        @Override
        public ReadReply read(int ofGroup, Read read) {
            return RESPONSE;
        }

        @Override
        public ReadReply readFromMemory(int ofGroup, Read.GetItem read) {
            return RESPONSE;
        }
    }

    private Router router(String address) {
        return routers.computeIfAbsent(address, ignored -> {
            Member self = MEMBERS.members().stream()
                    .filter(member -> member.address().equals(address))
                    .findFirst()
                    .orElseThrow();
            return new SimulatedRouters(time, random, network).start(() -> placement, self, new Local(address));
        });
    }

    private void groupIsOn(int cell, String leader) {
        group.members().clear();
        group.members().addAll(MEMBERS.cell(cell).stream().map(Member::address).toList());
        group.lead(leader);
    }

    private void read(String through) {
        CompletableFuture<ReadReply> response =
                router(through).read(GROUP, READ, true).toCompletableFuture();
        long begin = time.nowMillis();
        time.runUntil(response::isDone, 100_000);
        assertThat(response.join()).isEqualTo(RESPONSE);
        assertThat(time.nowMillis() - begin).as("milliseconds").isLessThan(SOON_MILLIS);
    }

    @Test
    void shouldFindTheGroupWhenFormerHoldersRedirectToEachOther() {
        MEMBERS.members().forEach(member -> router(member.address()));
        groupIsOn(0, "a0:1");
        read("b0:1");
        groupIsOn(0, "b0:1");
        read("a0:1");
        read("c0:1");

        groupIsOn(1, "a1:1");
        placement = placement.moving(GROUP, 1).arrived(GROUP, 1);

        read("c0:1");
        read("b0:1");
        read("a0:1");
    }
}
