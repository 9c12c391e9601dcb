package dev.tepui.storage.pool.control.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that no command is written that a member of an older version cannot decode. */
class UpgradeGateTest {
    private static final int BEFORE = PoolFeature.VECTOR_INDEXES.since() - 1;

    private static final TableDefinition PLAIN = new TableDefinition(
            "books",
            List.of(new AttributeDefinition("id", KeyType.S)),
            List.of(new KeyElement("id", Role.HASH)),
            List.of(),
            List.of(),
            BillingMode.PAY_PER_REQUEST,
            null,
            Options.NONE);

    private static final VectorIndex NEAREST = new VectorIndex(
            "nearest",
            "embedding",
            3,
            DistanceFunction.COSINE,
            List.of(),
            new Projection(ProjectionType.ALL, List.of()));

    @Test
    void shouldDeclareNoSinkForLocalWritesWhileAMemberCouldNotReadIt() {
        StreamSink sink = new StreamSink(
                "mail",
                new StreamSink.Endpoint("http://mail", 10, null),
                1,
                new StreamSink.Selection(Set.of(Change.Kind.INSERT), ViewType.KEYS_ONLY, true),
                new StreamSink.RetryPolicy(StreamSink.UNLIMITED, StreamSink.UNLIMITED));
        Command declared = new Command.DeclareTable(PLAIN, List.of(sink), null, "id", 1);

        assertThat(UpgradeGate.rejection(declared, PoolFeature.FENCES.since()).message())
                .contains("localWritesOnly");
        assertThat(UpgradeGate.rejection(declared, PoolFeature.DISASTER_RECOVERY.since()))
                .isNull();
    }

    @Test
    void shouldDeclareNoSinkWithASnapshotWhileAMemberCouldNotReadIt() {
        StreamSink sink = new StreamSink(
                "mail",
                new StreamSink.Endpoint("http://mail", 10, null),
                1,
                new StreamSink.Selection(Set.of(Change.Kind.INSERT), ViewType.KEYS_ONLY),
                new StreamSink.RetryPolicy(StreamSink.UNLIMITED, StreamSink.UNLIMITED),
                StreamSink.Batching.IMMEDIATE,
                StreamSink.Start.SNAPSHOT);
        Command.DeclareTable declared = new Command.DeclareTable(PLAIN, List.of(sink), null, "id", 1);

        assertThat(UpgradeGate.rejection(new Command.BeginJob(null, declared), PoolFeature.BULK_PUTS.since())
                        .message())
                .contains("starting position");
        assertThat(UpgradeGate.rejection(declared, PoolFeature.MIGRATION.since()))
                .isNull();
    }

    @Test
    void shouldWriteNoVectorIndexWhileAMemberCouldNotReadIt() {
        Command.DeclareTable declared = declare(PLAIN.withVectorIndexes(List.of(NEAREST)));
        Stream.of(
                        declared,
                        new Command.DeclareScaledTable(declared, List.of()),
                        new Command.BeginJob(null, declared),
                        change(new IndexChange.Create(NEAREST)),
                        change(new IndexChange.DeleteVectors("nearest")))
                .forEach(command -> {
                    assertThat(UpgradeGate.rejection(command, BEFORE))
                            .as(command::toString)
                            .isEqualTo(new Reply.Rejected(
                                    Reply.Rejected.Kind.VALIDATION,
                                    "Vector indexes become available when all members of the pool have been upgraded"));
                    assertThat(UpgradeGate.rejection(command, PoolFeature.VECTOR_INDEXES.since()))
                            .isNull();
                });
    }

    /** The operator specifies an empty list of vector indexes, which the previous version cannot represent. */
    @Test
    void shouldOmitAnEmptyVectorIndexListForOlderMembers() {
        TableDefinition none = PLAIN.withVectorIndexes(List.of());

        assertThat(UpgradeGate.readable(none, BEFORE)).isEqualTo(PLAIN);
        assertThat(UpgradeGate.readable(none, PoolFeature.VECTOR_INDEXES.since()))
                .isEqualTo(none);
        assertThat(UpgradeGate.rejection(declare(PLAIN), PoolVersion.FIRST)).isNull();
    }

    private static Command.DeclareTable declare(TableDefinition definition) {
        return new Command.DeclareTable(definition, null, "an-id", 1);
    }

    private static Command change(IndexChange index) {
        return new Command.ChangeTable(
                "books", TableChange.builder().indexes(List.of(index)).build(), 1);
    }
}
