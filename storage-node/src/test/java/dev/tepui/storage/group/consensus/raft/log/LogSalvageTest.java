package dev.tepui.storage.group.consensus.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.ByteString;
import dev.tepui.storage.Independent;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.Pool;
import dev.tepui.storage.group.consensus.raft.RaftConsensus;
import dev.tepui.storage.group.consensus.raft.RegisterMachine;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.replica.RaftReplica;
import dev.tepui.storage.group.consensus.raft.snapshot.SnapshotDirectory;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.DamagedFiles;
import dev.tepui.storage.task.Pacer;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Damaged entries and snapshot files of a real replica. Group 0 has most of the log. */
@Independent
@Timeout(120)
@IntegrationTest
class LogSalvageTest {

    private static final String VALUE = "x".repeat(5_000);

    private Pool pool;
    private Pool.Member member;
    private RaftSettings settings;

    @BeforeEach
    void write(@TempDir Path directory) throws IOException {
        pool = new Pool(directory, 1, 2, 1L << 40).startAll();
        member = pool.members.getFirst();
        settings = RaftSettings.of(member.directory, member.ip(), member.ip(), member.port);
        IntStream.range(0, 21).forEach(key -> pool.put(0, "k" + key, VALUE));
        pool.put(1, "other", "group");
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    @Test
    void shouldLoseNothingIfTheStoreHasAppliedTheDamagedEntry() throws IOException {
        member.store.flush();
        pool.put(0, "later", "entry");
        killAndDamage(".blob");

        assertThat(trySalvage(false)).isTrue();

        assertComplete();
        assertThat(member.machines.get(0).read("later")).isEqualTo("entry");
    }

    @Test
    void shouldMarkOnlyTheGroupThatNeedsTheDamagedEntryAsLost() throws IOException {
        killAndDamage(".blob");

        assertThat(trySalvage(false)).isFalse();
        assertThat(trySalvage(true)).isTrue();

        try (RaftConsensus consensus = new RaftConsensus(settings, Pool.IDENTITY)) {
            assertThat(consensus.lost(Set.of(0, 1))).containsExactly(0);
        }
    }

    @Test
    void shouldReplaceDamagedSnapshotMetadata() throws IOException {
        CompletableFuture<Boolean> purged = new CompletableFuture<>();
        replica().node().snapshot(status -> purged.complete(status.isOk()));
        assertThat(purged.join()).isTrue();
        killAndDamage("_meta");
        assertThatThrownBy(() -> new SnapshotDirectory(settings.snapshots(0)).verify(Damage.Finder.STARTUP))
                .hasMessageContaining("the checksum is wrong");

        assertThat(trySalvage(false)).isTrue();

        assertComplete();
    }

    @Test
    void shouldLoseAllGroupsIfTheLogCannotBeOpened() throws IOException {
        killAndDamage("CURRENT");
        assertThatThrownBy(() -> new RaftConsensus(settings, Pool.IDENTITY)).isInstanceOf(DamageException.class);

        assertThat(trySalvage(true)).isTrue();

        try (RaftConsensus consensus = new RaftConsensus(settings, Pool.IDENTITY)) {
            assertThat(consensus.lost(Set.of())).containsExactly(0, 1);
        }
    }

    @Test
    void shouldRestoreLostGroupsWhenTheLogThatWasSetAsideIsReadableAgain() throws IOException {
        Path current = member.directory.resolve("log/CURRENT");
        pool.kill(member);
        byte[] intact = Files.readAllBytes(current);
        DamagedFiles.flipMiddleByte(current);
        assertThat(trySalvage(true)).isTrue();
        assertThat(restore()).isEmpty();

        Files.write(member.directory.resolve("aside/log/CURRENT"), intact);

        assertThat(restore()).containsExactlyInAnyOrder(0, 1);
        assertComplete();
    }

    /** The group has voted and accepted entries since, which the earlier log lacks. */
    @Test
    void shouldNotRestoreAGroupThatHasRunSince() throws IOException {
        member.store.flush();
        killAndDamage(".blob");
        assertThat(trySalvage(true)).isTrue();
        pool.start(member, List.of());
        pool.put(1, "later", "entry");
        pool.kill(member);

        assertThat(restore()).isEmpty();

        assertComplete();
        assertThat(member.machines.get(1).read("later")).isEqualTo("entry");
    }

    @Test
    void shouldRejectAnEntryThatDiffersFromTheLeadersChecksum() {
        Replica.Status status = replica().status();
        AppendEntriesRequest append = AppendEntriesRequest.newBuilder()
                .setGroupId(PeerIds.groupName(0))
                .setServerId(member.address + ":7")
                .setPeerId(member.address)
                .setTerm(status.term() + 1)
                .setPrevLogTerm(status.term())
                .setPrevLogIndex(member.machines.get(0).applied().index())
                .setCommittedIndex(0)
                .addEntries(EntryMeta.newBuilder()
                        .setTerm(status.term() + 1)
                        .setType(EntryType.ENTRY_TYPE_DATA)
                        .setDataLen(3)
                        .setChecksum(1))
                .setData(ByteString.copyFromUtf8("a=b"))
                .build();

        assertThat(replica().node().handleAppendEntriesRequest(append, null))
                .asString()
                .contains("corrupted");
    }

    private RaftReplica replica() {
        return (RaftReplica) member.replica(0);
    }

    private void killAndDamage(String suffix) throws IOException {
        // The check moves the entries from the write-ahead log to a blob file.
        member.consensus.verifiableFiles().verify(member.directory.resolve("log"), Pacer.NONE);
        pool.kill(member);
        try (Stream<Path> files = Files.walk(member.directory)) {
            DamagedFiles.flipMiddleByte(files.filter(file -> file.toString().endsWith(suffix))
                    .findAny()
                    .orElseThrow());
        }
    }

    private boolean trySalvage(boolean mayLoseGroups) {
        return salvage().tryReplace(() -> member.directory.resolve("aside"), mayLoseGroups);
    }

    private Set<Integer> restore() {
        return salvage().restoreFrom(member.directory.resolve("aside/log"), () -> member.directory.resolve("interim"));
    }

    private LogSalvage salvage() {
        return new LogSalvage(settings, group -> new RegisterMachine(member.store, group).applied());
    }

    private void assertComplete() {
        pool.start(member, List.of());
        pool.put(0, "new", "entry");
        pool.put(1, "new", "entry");
        assertThat(member.machines.get(0).read("k10")).isEqualTo(VALUE);
        assertThat(member.machines.get(1).read("other")).isEqualTo("group");
    }
}
