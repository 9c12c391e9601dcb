package dev.tepui.storage.group.vector;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs in child JVMs, because the JVM of the tests starts with the module. */
class VectorModuleTest {
    /** Prints the dot product from the SIMD kernel, or that the module is unavailable. */
    static final class Probe {
        private Probe() {}

        public static void main(String[] arguments) {
            if (!VectorModule.tryLoad() || !VectorModule.tryLoad()) {
                System.out.println("unavailable");
                return;
            }
            float[] sums = new float[1];
            new SimdKernel().products(new float[] {1, 2, 3}, new float[] {4, 5, 6}, 1, sums);
            System.out.println("product=" + sums[0]);
        }
    }

    private static String runProbe(String... options) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Probe.class.getName()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    @Test
    void shouldLoadTheVectorApiWithTheOptionsOfAMember() throws Exception {
        assertThat(runProbe("@jvm.options")).contains("product=32.0").doesNotContain("WARNING");
    }

    @Test
    void shouldReportThatTheModuleIsUnavailableWithoutTheseOptions() throws Exception {
        assertThat(runProbe()).contains("unavailable");
    }
}
