package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.alipay.sofa.jraft.core.NodeImpl;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fails if an update of JRaft changes a class whose private parts the adapter relies on. */
class JRaftInternalsTest {
    @Test
    void shouldFindEveryPrivateMember() {
        assertThatCode(() -> MethodHandles.lookup().ensureInitialized(JRaftFields.class))
                .doesNotThrowAnyException();
    }

    /** A field can keep its name and change its meaning or its lock. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            core/NodeImpl               | a5c5263e | JRaftFields, LeaderLease and the error texts in Proposal
            core/Replicator             | 399f19c8 | JRaftFields and IdleFollower
            core/ReadOnlyServiceImpl    | 4c9387e2 | JRaftFields
            storage/impl/LogManagerImpl | bba46cab | JRaftFields and FollowerBacklog
            util/DisruptorBuilder       | 7ae7e650 | our DisruptorBuilder and SharedDisruptor
            """)
    void shouldUseTheClassesThatWereReviewed(String name, String checksum, String dependents) throws Exception {
        Path location = Path.of(NodeImpl.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (ZipFile jar = new ZipFile(location.toFile())) {
            assertThat("%08x"
                            .formatted(jar.getEntry("com/alipay/sofa/jraft/" + name + ".class")
                                    .getCrc()))
                    .as("If JRaft has changed %s, review %s, and then update its checksum", name, dependents)
                    .isEqualTo(checksum);
        }
    }
}
