package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.MultiMap;
import org.junit.jupiter.api.Test;

/** Tests the check that an operator request has reached the intended member. */
class IntendedRecipientTest {
    private static final String HOST = "default-a-0.default-members.shop.svc";
    private static final AdminServer.Identity SELF =
            new AdminServer.Identity("default-a-0", HOST, "a", "default", "0.1.0");

    private static String objection(String header, String value, String poolId) {
        return IntendedRecipient.mismatch(MultiMap.caseInsensitiveMultiMap().add(header, value), SELF, poolId);
    }

    @Test
    void shouldAcceptRequestsForThisNodeOrWithoutARecipient() {
        assertThat(objection("Accept", "*/*", "uid")).isNull();
        assertThat(objection("Tepui-Member", HOST, "uid")).isNull();
        assertThat(objection("Tepui-Pool", "default", "uid")).isNull();
        assertThat(objection("Tepui-Pool-Id", "uid", "uid")).isNull();
        assertThat(objection("Tepui-Pool-Id", "uid", null)).isNull();
    }

    @Test
    void shouldRejectRequestsForAnotherRecipient() {
        assertThat(objection("Tepui-Member", "default-a-1.default-members.shop.svc", "uid"))
                .isEqualTo("this is member " + HOST + ", not default-a-1.default-members.shop.svc");
        assertThat(objection("Tepui-Pool", "orders", "uid"))
                .isEqualTo("this is a member of pool 'default', not of 'orders'");
        assertThat(objection("Tepui-Pool-Id", "another", "uid"))
                .isEqualTo("this is a member of another pool 'default', with id uid, not another");
    }
}
