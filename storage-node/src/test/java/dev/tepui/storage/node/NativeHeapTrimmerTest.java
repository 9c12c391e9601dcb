package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class NativeHeapTrimmerTest {
    private long residentMib;

    @Test
    void shouldTrimOnlyNearTheLimit() {
        assertThat(trimsAt(700, 500, 860, 880, 860, 875)).containsExactly(880L, 875L);
    }

    @Test
    void shouldAwaitGrowthAfterATrimThatHasFreedNothing() {
        assertThat(trimsAt(1024, 900, 900, 910, 920, 600, 880)).containsExactly(900L, 920L, 880L);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldMeasureAndTrimThisProcess() {
        assertThat(NativeHeapTrimmer.trimHeap()).startsWith("Trim native heap");
        assertThat(NativeHeapTrimmer.readResidentBytes()).isBetween(16L << 20, 64L << 30);
    }

    /** Returns the samples at which a member with 1 GiB trims. */
    private List<Long> trimsAt(long inUseMib, long... samplesMib) {
        List<Long> trims = new ArrayList<>();
        NativeHeapTrimmer trimmer = new NativeHeapTrimmer(1L << 30, () -> residentMib << 20, () -> {
            trims.add(residentMib);
            residentMib = Math.min(residentMib, inUseMib);
        });
        for (long sample : samplesMib) {
            residentMib = sample;
            trimmer.check(Runnable::run).toCompletableFuture().join();
        }
        return trims;
    }
}
