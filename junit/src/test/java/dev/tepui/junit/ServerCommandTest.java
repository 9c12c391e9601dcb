package dev.tepui.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerCommandTest {
    private static Settings variable(String name, Object value) {
        return new Settings(parameter -> Optional.empty(), Map.of(name, value.toString()));
    }

    @Test
    void shouldApplyEachManifestWithAnInstalledServer() {
        assertThat(ServerCommand.serve(variable("TEPUI_EXECUTABLE", "tepui"), List.of("/a", "/b/../c"), true))
                .containsExactly("tepui serve --port 0 --exit-on-stdin-close --apply /a --apply /c".split(" "));
    }

    @Test
    void shouldDisableThrottling() {
        assertThat(ServerCommand.serve(variable("TEPUI_EXECUTABLE", "tepui"), List.of(), false))
                .endsWith("--no-throttling");
    }

    @Test
    void shouldPreferAParameterToItsVariableUnlessItIsBlank() {
        Map<String, String> environment = Map.of("TEPUI_EXECUTABLE", "variable");

        assertThat(ServerCommand.tepui(new Settings(name -> Optional.of("parameter"), environment)))
                .containsExactly("parameter");
        assertThat(ServerCommand.tepui(new Settings(name -> Optional.of(""), environment)))
                .containsExactly("variable");
    }

    @Test
    void shouldExplainThatJava21IsTooOld(@TempDir Path home) throws IOException {
        Files.writeString(home.resolve("release"), "IMPLEMENTOR=\"Debian\"\nJAVA_VERSION=\"21.0.9\"\n");

        assertThatThrownBy(() -> ServerCommand.tepui(variable("TEPUI_JAVA_HOME", home)))
                .hasMessageContainingAll("cannot run on Java 21", "JDK 25 or newer", "TEPUI_JAVA_HOME");
    }

    @Test
    void shouldRejectAJavaHomeWithoutAJdk(@TempDir Path home) {
        assertThatThrownBy(() -> ServerCommand.tepui(variable("TEPUI_JAVA_HOME", home)))
                .hasMessageContaining(home + " is not a JDK");
    }
}
