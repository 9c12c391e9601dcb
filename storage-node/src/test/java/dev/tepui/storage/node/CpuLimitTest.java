package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.pool.member.load.CpuUsage;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class CpuLimitTest {
    @TempDir
    Path directory;

    private double limit(String quota) throws IOException {
        Files.writeString(directory.resolve("cpu.max"), quota);
        return CpuLimit.of(directory, 4);
    }

    private double limitOfCgroupV1(String quota) throws IOException {
        Path controller = Files.createDirectories(directory.resolve("cpu"));
        Files.writeString(controller.resolve("cpu.cfs_quota_us"), quota);
        Files.writeString(controller.resolve("cpu.cfs_period_us"), "100000\n");
        return CpuLimit.of(directory, 4);
    }

    @Test
    void shouldReadTheQuotaOfCgroupV1() throws IOException {
        assertThat(limitOfCgroupV1("50000\n")).isEqualTo(0.5);
        assertThat(limitOfCgroupV1("-1\n")).as("no limit").isEqualTo(4);
    }

    @Test
    void shouldBeTheContainersQuota() throws IOException {
        assertThat(limit("150000 100000\n")).isEqualTo(1.5);
        assertThat(limit("25000 100000\n")).isEqualTo(0.25);
        assertThat(limit("800000 100000\n")).as("more than there are").isEqualTo(4);
    }

    @Test
    void shouldFallBackToAllAvailableCpus() throws IOException {
        assertThat(limit("max 100000\n")).isEqualTo(4);
        assertThat(limit("")).isEqualTo(4);
        assertThat(CpuLimit.of(directory.resolve("absent"), 4)).isEqualTo(4);
    }

    @Test
    void shouldMeasureThisProcess() {
        CpuUsage cpus = CpuLimit.ofThisProcess();

        assertThat(cpus.limit().getAsDouble()).isPositive();
        assertThat(cpus.usedNanos().getAsLong()).isPositive();
    }
}
