package dev.tepui.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.crd.v1alpha1.StoragePool;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplacementsTest {
    private static final String NEW_ENTRY = "default-a-0@1970-01-01T00:00:00Z";

    private static StoragePool pool(String annotation, boolean isFinished) {
        return new KubernetesSerialization().unmarshal("""
                metadata:
                  name: default
                  resourceVersion: "%1$s"
                  annotations: {tepui.dev/replace-members: "default-a-1,%1$s"}
                status:
                  cells: 2
                  membership:
                    zones: [{name: a}]
                    message: Moving the replicas.
                    requests: [{entry: "%1$s", finished: %2$s}]
                """.formatted(annotation, isFinished), StoragePool.class);
    }

    private static Replacements after(boolean isFinished) {
        return new Replacements(pool("default-a-0", isFinished), List.of("default-a-0"));
    }

    @Test
    void shouldRenewOnlyAFinishedEntry() {
        assertThat(after(false).requested(Instant.EPOCH)).isEqualTo("default-a-1,default-a-0");
        assertThat(after(true).requested(Instant.EPOCH)).isEqualTo("default-a-1," + NEW_ENTRY);
        assertThat(after(false).cancelled()).isEqualTo("default-a-1");
    }

    @Test
    void shouldRejectAPodThatIsNoMember() {
        Replacements wrong = new Replacements(pool("", false), List.of("default-b-0"));

        assertThatThrownBy(() -> wrong.requested(Instant.EPOCH))
                .hasMessageContaining("one of: default-a-0, default-a-1");
    }

    @Test
    void shouldFollowOnlyItsOwnEntry() {
        assertThat(Stream.of(pool("default-a-0", true), pool(NEW_ENTRY, false), pool(NEW_ENTRY, true), pool("", false)))
                .map(pool -> after(true).progress(NEW_ENTRY, pool).state())
                .containsExactly(
                        Progress.State.RUNNING, Progress.State.RUNNING, Progress.State.DONE, Progress.State.FAILED);
    }
}
