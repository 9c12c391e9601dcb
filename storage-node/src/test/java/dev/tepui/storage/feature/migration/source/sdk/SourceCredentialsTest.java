package dev.tepui.storage.feature.migration.source.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SourceCredentialsTest {
    private static SourceCredentials ofUnlistedSource(String secretOrNull) {
        return new SourceCredentials(
                new SourceSettings("Orders", "eu-west-1", null, null, secretOrNull, false),
                name -> Map.of("AWS_ACCESS_KEY_ID", "own", "AWS_SECRET_ACCESS_KEY", "secret"));
    }

    @Test
    void shouldNotUseThePodsIdentityForAnUnlistedSource() {
        assertThatThrownBy(ofUnlistedSource(null)::resolveCredentials)
                .hasMessageContaining("add eu-west-1/Orders to spec.allowedMigrationSources")
                .isInstanceOfSatisfying(
                        SourceException.class,
                        denied -> assertThat(denied.kind()).isEqualTo(SourceException.Kind.ACCESS_DENIED));
    }

    @Test
    void shouldUseASecretForAnySource() {
        assertThat(ofUnlistedSource("migration").resolveCredentials().accessKeyId())
                .isEqualTo("own");
    }
}
