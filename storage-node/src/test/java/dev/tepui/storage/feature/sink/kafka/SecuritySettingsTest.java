package dev.tepui.storage.feature.sink.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the translation of a Secret into producer settings. */
class SecuritySettingsTest {
    @Test
    void shouldUseTlsUnlessTheSecretDisablesIt() {
        assertThat(SecuritySettings.of(Map.of())).isEqualTo(Map.of("security.protocol", "SSL"));
        assertThat(SecuritySettings.of(login("p"))).containsEntry("security.protocol", "SASL_SSL");
        assertThat(SecuritySettings.of(Map.of("security.protocol", "PLAINTEXT\n", "ca.crt", "unused")))
                .isEqualTo(Map.of("security.protocol", "PLAINTEXT"));
    }

    @Test
    void shouldReadTheSecretsOfStrimzisUsers() {
        String jaas = "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"u\" password=\"p\";";
        String key = "-----BEGIN PRIVATE KEY-----";

        assertThat(SecuritySettings.of(Map.of("password", "p", "sasl.jaas.config", jaas)))
                .containsEntry("sasl.mechanism", "SCRAM-SHA-512")
                .containsEntry("sasl.jaas.config", jaas);
        assertThat(SecuritySettings.of(Map.of("user.key", key, "user.crt", "certificate", "user.password", "unused")))
                .containsEntry("ssl.keystore.key", key)
                .containsEntry("ssl.keystore.certificate.chain", "certificate");
    }

    @Test
    void shouldIgnoreAllOtherKeys() {
        Map<String, String> secret = Map.of(
                "sasl.jaas.config", "other.Module required;",
                "interceptor.classes", "other.Interceptor",
                "ssl.endpoint.identification.algorithm", "",
                "acks", "0");

        assertThat(SecuritySettings.of(secret)).containsOnlyKeys("security.protocol");
    }

    /** Kafka's own parser is the reference. */
    @Test
    void shouldPassAnyPasswordUnchanged() {
        String characters = "\"\"\\\\'; =\n\r\t/*#${}n07é€";
        Random random = new Random(20_261_226);
        for (int i = 0; i < 500; i++) {
            StringBuilder password = new StringBuilder("<");
            random.ints(random.nextInt(12), 0, characters.length())
                    .forEach(at -> password.append(characters.charAt(at)));
            String expected = password.append('>').toString();
            String jaas = SecuritySettings.of(login(expected + "\n")).get("sasl.jaas.config");

            JaasContext parsed = JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(jaas)));

            assertThat(parsed.configurationEntries())
                    .singleElement()
                    .extracting(entry -> (Object) entry.getOptions())
                    .isEqualTo(Map.of("username", "u", "password", expected));
        }
    }

    @ParameterizedTest
    @MethodSource("invalidSecrets")
    void shouldRejectAnInvalidSecretWithoutQuotingIt(Map<String, String> secret, String message) {
        assertThatThrownBy(() -> SecuritySettings.of(secret))
                .isInstanceOf(SecuritySettings.InvalidSecretException.class)
                .hasMessage(message);
    }

    private static Stream<Arguments> invalidSecrets() {
        String mechanisms = "sasl.mechanism must be one of PLAIN, SCRAM-SHA-256, SCRAM-SHA-512";
        return Stream.of(
                Arguments.of(
                        Map.of("security.protocol", "TLS"),
                        "security.protocol must be one of PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL"),
                Arguments.of(Map.of("sasl.mechanism", "GSSAPI"), mechanisms),
                Arguments.of(Map.of("username", "u", "password", "p"), mechanisms),
                Arguments.of(login(" "), "the key password is missing"),
                Arguments.of(
                        Map.of("security.protocol", "SSL", "username", "u"),
                        "username requires the security.protocol SASL_SSL or SASL_PLAINTEXT"),
                Arguments.of(Map.of("tls.crt", "c"), "the key tls.key is missing"),
                Arguments.of(
                        Map.of("tls.crt", "c", "tls.key", "PKCS #1"),
                        "tls.key must be an unencrypted PKCS #8 key in PEM format"));
    }

    private static Map<String, String> login(String password) {
        return Map.of("sasl.mechanism", "PLAIN", "username", "u", "password", password);
    }
}
