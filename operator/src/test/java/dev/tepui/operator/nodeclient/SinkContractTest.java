package dev.tepui.operator.nodeclient;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.SinkDefinitions;
import dev.tepui.crd.v1alpha1.StreamSink;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the operator against the storage node's own golden file of sinks with every setting. */
class SinkContractTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path GOLDEN =
            Path.of("../storage-node/src/test/resources/golden/admin/sinks-of-every-kind.json");

    /** Otherwise the operator would redeclare the sinks on every reconcile. */
    @Test
    void shouldNormalizeSinksAsTheNodeReportsThem() throws IOException {
        List<TableState.Sink> reported = List.of(JSON.readValue(GOLDEN.toFile(), TableState.Sink[].class));
        TableSpec spec = new TableSpec();
        spec.streamSinks = reported.stream()
                .map(sink -> JSON.convertValue(sink.definition(), StreamSink.class))
                .toList();

        assertThat(SinkDefinitions.of(spec).orElseThrow())
                .containsExactlyInAnyOrderElementsOf(
                        reported.stream().map(TableState.Sink::definition).toList());
        assertThat(reported.getLast().snapshot()).isEqualTo(new TableState.Snapshot(false, 37));
    }
}
