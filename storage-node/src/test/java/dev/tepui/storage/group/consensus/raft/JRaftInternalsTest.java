package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.CRC64;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftFields;
import java.lang.invoke.MethodHandles;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.zip.Checksum;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fails if an update of JRaft changes a class whose private parts the adapter relies on. */
class JRaftInternalsTest {
    private static final URL JAR =
            NodeImpl.class.getProtectionDomain().getCodeSource().getLocation();

    @Test
    void shouldFindEveryPrivateMember() {
        assertThatCode(() -> MethodHandles.lookup().ensureInitialized(JRaftFields.class))
                .doesNotThrowAnyException();
    }

    /** A field can keep its name and change its meaning or its lock. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            core/IteratorImpl           | a1e926e4 | JRaftFields
            core/IteratorWrapper        | bc8db365 | JRaftFields
            core/NodeImpl               | a5c5263e | JRaftFields, LeaderLease and the error texts in Proposal
            core/Replicator             | 399f19c8 | JRaftFields and IdleFollower
            storage/impl/LogManagerImpl | bba46cab | JRaftFields, FollowerBacklog and LogWriter
            util/CRC64                  | f9fda0f4 | our CRC64
            util/DisruptorBuilder       | 7ae7e650 | our DisruptorBuilder and SharedDisruptor
            """)
    void shouldUseTheClassesThatWereReviewed(String name, String checksum, String dependents) throws Exception {
        try (ZipFile jar = new ZipFile(Path.of(JAR.toURI()).toFile())) {
            assertThat("%08x"
                            .formatted(jar.getEntry("com/alipay/sofa/jraft/" + name + ".class")
                                    .getCrc()))
                    .as("If JRaft has changed %s, review %s, and then update its checksum", name, dependents)
                    .isEqualTo(checksum);
        }
    }

    @Test
    void shouldComputeTheChecksumsOfJRaftsOwnClass() throws Exception {
        try (URLClassLoader jraft = new URLClassLoader(new URL[] {JAR}, null)) {
            Checksum original = (Checksum)
                    jraft.loadClass(CRC64.class.getName()).getConstructor().newInstance();
            Checksum replacement = new CRC64();
            assertThat(CRC64.class.getProtectionDomain().getCodeSource().getLocation())
                    .isNotEqualTo(JAR);
            Random random = new Random(1);
            byte[] bytes = new byte[300];
            for (int round = 0; round < 2_000; round++) {
                random.nextBytes(bytes);
                int offset = random.nextInt(20);
                int length = random.nextInt(bytes.length - offset + 1);
                for (Checksum checksum : List.of(original, replacement)) {
                    if (round % 3 == 0) {
                        checksum.reset();
                    }
                    checksum.update(bytes, offset, length);
                }
                assertThat(replacement.getValue()).as("round %d", round).isEqualTo(original.getValue());
            }
        }
    }
}
