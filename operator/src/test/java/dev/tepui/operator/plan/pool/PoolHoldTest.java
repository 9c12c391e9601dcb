package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.plan.CaseTable;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class PoolHoldTest {
    /** A volume is written as its zone and cell, with an r if it is released, or a k if it is also kept. */
    @TestFactory
    Stream<DynamicTest> shouldWaitForTheVolumesThatNoMemberWouldFind() {
        return CaseTable.tests("""
                a0 b0 c0    | Hold    |
                a0 b0       | Hold    |
                a0 a1 b1r   | Hold    |
                a1 b1       | Hold    | a1, b1
                x0 y0 z0    | Hold    | x0, y0, z0
                x0 y0 z0    | Restore | x0, y0, z0
                a0 b0 x0    | Skip    | x0
                a0 b0r c0r  | Hold    | b0r, c0r
                a0r b0r c0r | Restore |
                a0r b0r c0r | Skip    |
                a0k b0k c0k | Restore | a0k, b0k, c0k
                a0k b0k c0k | Skip    |
                """, cells -> check(cells[0], cells[1], cells[2]));
    }

    private static void check(String existing, String policy, String missed) {
        StoragePool pool = new KubernetesSerialization().unmarshal("""
                metadata: {name: default, namespace: shop}
                spec: {zones: [{name: a}, {name: b}, {name: c}], objectStore: {recovery: {policy: %s}}}
                """.formatted(policy), StoragePool.class);
        List<DataVolume> volumes = Stream.of(existing.split(" "))
                .map(name -> new DataVolume(
                        name,
                        name.substring(0, 1),
                        name.charAt(1) - '0',
                        name.length() > 2,
                        name.endsWith("k"),
                        Optional.empty()))
                .toList();

        assertThat(PoolHold.of(pool, volumes).map(message -> message.replaceAll("[^:]*: ([^.]+)\\..*", "$1")))
                .isEqualTo(Optional.ofNullable(missed));

        pool.getMetadata().setAnnotations(Map.of("tepui.dev/ignore-earlier-volumes", "true"));
        assertThat(PoolHold.of(pool, volumes)).isEmpty();
    }
}
