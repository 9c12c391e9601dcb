package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.tepui.admin.PoolMembers;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.plan.pool.MemberChangePlan.Discard;
import dev.tepui.operator.plan.pool.MemberChangePlan.Move;
import dev.tepui.operator.plan.pool.MemberChangePlan.Wait;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The table of transitions. The model tests pass through its legal rows. */
class MemberChangePlannerTest {
    private static final PoolShape SETTLED =
            new PoolShape(new PoolNames("shop", "default"), 1, List.of(new PoolZone("a", null)), List.of(), null);
    private static final PoolShape CHANGING = SETTLED.changingTo(List.of(new PoolZone("b", null)));
    private static final Move MOVE = new Move(new PoolMembers("b/new", 1, "a/old"));

    @Test
    void shouldRejectAMoveBeforeTheStatusNamesBothMemberLists() {
        assertThatCode(() -> MemberChangePlanner.requireLegal(CHANGING, CHANGING, Phase.Moving, MOVE))
                .doesNotThrowAnyException();
        assertThatIllegalStateException()
                .isThrownBy(() -> MemberChangePlanner.requireLegal(SETTLED, CHANGING, Phase.Starting, MOVE))
                .withMessageContainingAll("illegal transition", "phase=Starting", "step=Move");
    }

    @Test
    void shouldRejectTheDeletionOfAClaimWhileGroupsMove() {
        Discard discard = new Discard(SETTLED.members().getFirst(), new PersistentVolumeClaim());

        assertThatIllegalStateException()
                .isThrownBy(() -> MemberChangePlanner.requireLegal(CHANGING, CHANGING, Phase.Moving, discard));
    }

    @Test
    void shouldForgetAMemberListOnlyWhenTheChangeFinishes() {
        assertThatCode(() -> MemberChangePlanner.requireLegal(CHANGING, SETTLED, Phase.Finishing, new Wait()))
                .doesNotThrowAnyException();
        assertThatIllegalStateException()
                .isThrownBy(() -> MemberChangePlanner.requireLegal(CHANGING, SETTLED, Phase.Blocked, new Wait()));
    }
}
