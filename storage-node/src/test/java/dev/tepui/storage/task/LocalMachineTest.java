package dev.tepui.storage.task;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LocalMachineTest {
    @Test
    void shouldReadTheTimeInTheRunQueue() {
        assertThat(LocalMachine.parseCpuWait("734812906 52190344 418\n")).isEqualTo(52_190_344);
    }

    @Test
    void shouldReportTheCpuWaitOfAnInterruptedThread() {
        long before = LocalMachine.INSTANCE.cpuWaitNanos();
        Thread.currentThread().interrupt();
        try {
            assertThat(LocalMachine.INSTANCE.cpuWaitNanos()).isGreaterThanOrEqualTo(before);
        } finally {
            Thread.interrupted();
        }
    }
}
