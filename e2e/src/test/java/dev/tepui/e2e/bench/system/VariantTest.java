package dev.tepui.e2e.bench.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.ProjectFiles;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VariantTest {
    private final ProjectFiles project = new ProjectFiles(Path.of("/src/tepui"));

    @Test
    void shouldDefaultToThisCheckoutWithOneGroup() {
        assertThat(Variant.parse("", project))
                .isEqualTo(new Variant(
                        "", project, SecurityLevel.DEFAULT, Map.of("TEPUI_GROUPS", "1", "TEPUI_WARM_UP_SECONDS", "2")));
    }

    @Test
    void shouldParseACheckoutAndSettings() {
        Variant variant = Variant.parse("../before,open,TEPUI_GROUPS=3,JAVA_TOOL_OPTIONS=-Da=b", project);

        assertThat(variant.checkout().root()).isEqualTo(Path.of("/src/before"));
        assertThat(variant.security()).isEqualTo(SecurityLevel.OPEN);
        assertThat(variant.environment())
                .isEqualTo(Map.of("TEPUI_WARM_UP_SECONDS", "2", "TEPUI_GROUPS", "3", "JAVA_TOOL_OPTIONS", "-Da=b"));
    }
}
