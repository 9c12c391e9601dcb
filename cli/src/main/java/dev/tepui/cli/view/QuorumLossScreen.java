package dev.tepui.cli.view;

import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.v1alpha1.PoolQuorumLoss;
import dev.tepui.crd.v1alpha1.PoolQuorumLoss.LostMember;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.util.List;
import java.util.Objects;

/** Explains a quorum loss, and what a forced recovery costs, as docs/quorum-loss.md does. */
public final class QuorumLossScreen {
    /** What the administrator must do after a forced recovery. */
    public static final String AFTERWARDS = """
            The pool accepts writes again. They are on one volume only until its state is Serving.
            Next steps (docs/quorum-loss.md#after-the-recovery):
            - Check with kubectl tepui status that the lost members are rebuilt. If a member never returns, delete its
              PVC and pod.
            - Replay the lost writes from your source, and check invariants that span items.
            - Wait for the condition IndexesActive of each Table that has global secondary or vector indexes.
            - Resynchronize the consumers of streams and sinks that mirror a table.
            - Start aborted backups, restores and imports again.
            """;

    private static final String UNREACHABLE = "Unreachable";

    private QuorumLossScreen() {}

    /** @param pool a pool with {@code status.quorumLoss} */
    public static String of(StoragePool pool, String server) {
        PoolQuorumLoss loss = pool.getStatus().quorumLoss;
        TextTable members = new TextTable().row("LOST MEMBER", "PVC", "STATE", "MEANING");
        lostMembers(loss).forEach(lost -> members.row(lost.member(), lost.claim(), lost.state(), meaning(lost)));
        TextTable groups = new TextTable().row("GROUP WITHOUT QUORUM", "SURVIVOR", "COMPLETE UNTIL");
        loss.groups()
                .forEach(group -> groups.row(
                        group.group() == -1 ? "catalogue" : group.group(), group.survivor(), group.completeUntil()));
        return "The pool " + pool.getMetadata().getNamespace() + "/" + Names.of(pool) + " at " + server
                + " has lost quorum.\n\n" + members.text() + "\n" + groups.text()
                + (loss.token() == null ? "" : "\n" + consequences(loss));
    }

    /** The lost members that may still run, and whose volumes may be intact. */
    public static List<String> unreachableMembers(PoolQuorumLoss loss) {
        return lostMembers(loss).stream()
                .filter(lost -> UNREACHABLE.equals(lost.state()))
                .map(LostMember::member)
                .toList();
    }

    /** Why a loss without a token cannot be recovered. */
    public static String obstacle(StoragePool pool) {
        return conditions(pool).message(ConditionType.QUORUM_LOST) + " See docs/quorum-loss.md#troubleshooting.";
    }

    /** The state of a pool without {@code status.quorumLoss}. */
    public static String withoutLoss(StoragePool pool) {
        Conditions conditions = conditions(pool);
        if (conditions.isTrue(ConditionType.READY)) {
            return "The pool " + Names.of(pool) + " has quorum. There is nothing to recover.";
        }
        return "The pool " + Names.of(pool) + " reports no quorum loss, but is not Ready. "
                + conditions.message(ConditionType.READY)
                + (conditions.hasReason(ConditionType.READY, ConditionReason.DATA_LOST)
                        ? " See docs/total-loss.md."
                        : " A quorum loss is reported after about ten seconds, and only if a member responds.");
    }

    public static boolean isReady(StoragePool pool) {
        return conditions(pool).isTrue(ConditionType.READY);
    }

    private static String consequences(PoolQuorumLoss loss) {
        String writes = loss.writesAtRiskSince() == null
                ? "an unknown number of acknowledged writes"
                : "the writes that were acknowledged after about " + loss.writesAtRiskSince();
        String unreachable = unreachableMembers(loss).isEmpty() ? "" : """

                Make sure that the unreachable members are stopped. Two of them that clients still reach keep
                acknowledging writes, which are discarded later. If one returns after the recovery, it DELETES ITS DATA.
                To keep that data, snapshot its volume first.
                """;
        return """
                If a lost member can return with its volume, bring it back instead. That loses nothing, however long it
                takes. Never delete the PVC of a survivor.

                A forced recovery cannot be undone. It:
                - may LOSE %s, and bring back deleted items;
                - discards the data of the lost members;
                - may leave transactions of that period partly applied, and undo changes to tables and settings;
                - backfills global secondary and vector indexes from scratch, and they reject reads until then;
                - aborts backups, restores and imports in progress, and leaves a gap in the recovery window.
                %s
                Token of this loss: %s
                """.formatted(writes, unreachable, loss.token());
    }

    private static String meaning(LostMember lost) {
        return switch (lost.state()) {
            case "VolumeLost" -> "The PVC is lost, or its node has been deleted.";
            case "Empty" -> "The member runs without its data.";
            case UNREACHABLE -> "The member does not respond. Its volume may be intact.";
            case "Fenced" -> "Its data predates an earlier forced recovery.";
            default -> null;
        };
    }

    private static List<LostMember> lostMembers(PoolQuorumLoss loss) {
        return Objects.requireNonNullElse(loss.lostMembers(), List.of());
    }

    private static Conditions conditions(StoragePool pool) {
        return new Conditions(pool.getStatus() == null ? null : pool.getStatus().conditions);
    }
}
