package dev.tepui.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PortsTest {
    /** Prints a port, and keeps it until its input is closed. */
    public static void main(String[] arguments) throws Exception {
        System.out.println(Ports.allocate());
        System.in.readAllBytes();
    }

    @Test
    void shouldGiveTwoProcessesDifferentPortsBeforeEitherListens() throws Exception {
        ProcessBuilder allocator = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                PortsTest.class.getName());

        Process first = allocator.start();
        Process second = allocator.start();

        try (BufferedReader ofFirst = first.inputReader();
                BufferedReader ofSecond = second.inputReader()) {
            assertThat(Integer.parseInt(ofFirst.readLine())).isNotEqualTo(Integer.parseInt(ofSecond.readLine()));
        } finally {
            first.destroy();
            second.destroy();
        }
    }
}
