package dev.tepui.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolDamage;
import dev.tepui.crd.v1alpha1.PoolIntegrity;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerificationScreenTest {
    private static final String START = "2026-12-23T14:00:00Z";

    private final VerificationScreen screen = new VerificationScreen(pool("earlier", 100, null), "own");

    @ParameterizedTest
    @CsvSource({
        "earlier, 100, , RUNNING",
        "own, 99, , RUNNING",
        "own, 100, , DONE",
        "later, 100, , DONE",
        "own, 100, RepairingDamage, RUNNING",
        "own, 100, RepairBlocked, RUNNING",
        "own, 50, DivergedWithoutMajority, FAILED"
    })
    void shouldWaitForItsOwnPassAndTheRepairs(String request, int percent, String damage, Progress.State state) {
        assertThat(screen.progress(pool(request, percent, damage)).state()).isEqualTo(state);
    }

    @Test
    void shouldListOnlyTheRepairsSinceTheRequest() {
        PoolDamage old = repaired("1.sst", "2026-12-01T00:00:00Z");

        assertThat(screen.result(pool("own", 100, null, old))).isEqualTo("No damage was found.");
        assertThat(screen.result(pool("own", 100, null, old, repaired("2.sst", START))))
                .contains("default-a-0", "2.sst", "orders", "has been repaired")
                .doesNotContain("1.sst");
    }

    private static PoolDamage repaired(String file, String time) {
        return new PoolDamage("default-a-0", file, null, List.of("orders"), "scrub", time, "Repaired", null, time);
    }

    private static StoragePool pool(String request, int percent, String reasonOrNull, PoolDamage... damage) {
        StoragePoolStatus status = new StoragePoolStatus();
        status.integrity = new PoolIntegrity(
                null, null, null, List.of(damage), null, new PoolIntegrity.Request(request, START, percent, null));
        if (reasonOrNull != null) {
            status.conditions = List.of(new Condition(null, "Damaged.", 1L, reasonOrNull, "True", "DataDamaged"));
        }
        StoragePool pool = new StoragePool();
        pool.setStatus(status);
        return pool;
    }
}
