package dev.tepui.operator.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.StoragePool;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuthenticationModeTest {
    private static final String CLOSED = "{access: {authentication: Required}}";
    private static final String OPEN = "{access: {authentication: Observe}}";

    @Test
    void shouldCloseANewPoolUnlessTheChartOpensIt() {
        assertThat(AuthenticationMode.of(pool("", "null"))).isEqualTo("Required");
        assertThat(recorded("null", null, "Required")).isEmpty();
        assertThat(recorded("null", null, "Observe")).contains("Observe");
    }

    @Test
    void shouldKeepAPoolClosedWhoseSpecDropsTheMode() {
        assertThat(recorded(CLOSED, "Required", "Observe")).isEmpty();
        assertThat(recorded(CLOSED, null, "None")).as("without the Secret").isEmpty();
        assertThat(recorded("null", "Required", "None"))
                .as("without the status")
                .isEmpty();
        assertThat(recorded("{access: {}}", null, "None"))
                .as("while the members differ")
                .isEmpty();
        assertThat(recorded(OPEN, "Required", "None"))
                .as("just after it was closed")
                .isEmpty();
        assertThat(recorded("{formed: true}", null, "Required"))
                .as("on reattached volumes")
                .isEmpty();
    }

    @Test
    void shouldWriteTheModeOfAnOpenPoolIntoItsSpec() {
        assertThat(recorded(OPEN, "Observe", "Required")).contains("Observe");
        assertThat(recorded("{access: {authentication: None}}", null, "Required"))
                .contains("None");
        assertThat(recorded("{formed: true, groupsWithLeader: 12}", null, "Required"))
                .as("of a release without authentication")
                .contains("Observe");
        assertThat(AuthenticationMode.toRecord(pool("authentication: Required", OPEN), Optional.of("None"), "None"))
                .isEmpty();
    }

    @Test
    void shouldBeOpenWhileTheSpecOrAMemberIs() {
        assertThat(AuthenticationMode.isOpen(pool("", CLOSED))).isFalse();
        assertThat(AuthenticationMode.isOpen(pool("authentication: None", CLOSED)))
                .isTrue();
        assertThat(AuthenticationMode.isOpen(pool("", OPEN))).isTrue();
        assertThat(AuthenticationMode.isOpen(pool("", "{access: {}}"))).isTrue();
    }

    private static Optional<String> recorded(String status, String givenOrNull, String chart) {
        return AuthenticationMode.toRecord(pool("", status), Optional.ofNullable(givenOrNull), chart);
    }

    private static StoragePool pool(String spec, String status) {
        return Serialization.unmarshal("spec: {" + spec + "}\nstatus: " + status, StoragePool.class);
    }
}
