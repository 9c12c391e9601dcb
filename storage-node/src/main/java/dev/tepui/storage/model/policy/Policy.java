package dev.tepui.storage.model.policy;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.policy.Principals.Reach;
import dev.tepui.storage.model.pool.PoolFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A parsed IAM policy. Immutable; evaluation is pure. */
public final class Policy {
    private final List<Statement> statements;
    private final Set<ConditionKey> usedKeys;
    private final boolean testsTags;
    private final String laterAction;

    /** {@code laterAction} is one of its actions that earlier releases reject, or null. */
    Policy(List<Statement> statements, Set<ConditionKey> usedKeys, String laterAction) {
        this.statements = List.copyOf(statements);
        this.usedKeys = usedKeys;
        this.testsTags = usedKeys.stream().anyMatch(ConditionKey::isOfTags);
        this.laterAction = laterAction;
    }

    /**
     * Parses the resource policy of a table or stream.
     *
     * @throws PolicyException if it is invalid or cannot be enforced as written
     */
    public static Policy ofResource(String json) {
        return new PolicyReader(PrincipalReader::read).read(json);
    }

    /** Parses a resource policy that is stored but not enforced, so that it may name any principal of AWS. */
    public static Policy ofUnenforcedResource(String json) {
        return new PolicyReader((value, place) -> Principals.NONE).read(json);
    }

    /** Parses a session policy, which names no principals. Throws like {@link #ofResource}. */
    public static Policy ofSession(String json) {
        return new PolicyReader(null).read(json);
    }

    /** Whether every member of a pool with that version can parse the policy. One that cannot denies all requests. */
    public boolean isSupportedBy(int poolVersion) {
        return usedKeys.contains(ConditionKey.PRINCIPAL_TAG)
                ? PoolFeature.ROLE_SESSIONS.isIn(poolVersion)
                : PoolFeature.EXTENDED_POLICIES.isIn(poolVersion) || (!testsTags && laterAction == null);
    }

    /**
     * Returns this policy.
     *
     * @throws PolicyException unless it {@linkplain #isSupportedBy is supported by} the pool version
     */
    public Policy requireSupport(int poolVersion) {
        if (!isSupportedBy(poolVersion)) {
            boolean isForTags = testsTags || usedKeys.contains(ConditionKey.PRINCIPAL_TAG);
            throw new PolicyException((isForTags ? "tag conditions become" : "the action " + laterAction + " becomes")
                    + " available when all members of the pool have been upgraded");
        }
        return this;
    }

    /** Evaluates the policy. A request is denied if any statement denies it, and otherwise allowed if one allows it. */
    public Verdict verdict(PolicyRequest question) {
        Verdict verdict = Verdict.SILENT;
        for (Statement statement : statements) {
            Reach reach = statement.reach(question);
            if (reach == Reach.NONE) {
                continue;
            }
            if (statement.denies()) {
                return Verdict.DENIED;
            }
            if (reach == Reach.SESSION) {
                verdict = Verdict.ALLOWED_TO_SESSION;
            } else if (reach == Reach.IDENTITY && verdict == Verdict.SILENT) {
                verdict = Verdict.ALLOWED;
            }
        }
        return verdict;
    }

    /** Whether the policy can allow a principal one of these actions, at least for some items. */
    public boolean canAllow(Principal who, List<String> actions) {
        return statements.stream()
                .anyMatch(statement -> !statement.denies()
                        && statement.principals().of(who).compareTo(Reach.IDENTITY) >= 0
                        && actions.stream().anyMatch(statement::matchesAction));
    }

    /**
     * Returns one-sentence warnings about likely mistakes in a table's policy: statements that allow a Scan of all
     * items because a condition on keys holds for requests without keys, and statements that apply only to other
     * tables.
     */
    public List<String> warnings(String table) {
        List<String> warnings = new ArrayList<>();
        for (int i = 0; i < statements.size(); i++) {
            if (statements.get(i).allowsScanOfAll()) {
                warnings.add("Statement[" + i + "]: ForAllValues is true for a Scan, which specifies no keys, so this"
                        + " statement allows reading all items. Remove dynamodb:Scan from its actions.");
            }
            if (!statements.get(i).canMatchTable(Account.localName(table))) {
                warnings.add("Statement[" + i + "]: has no effect, since its Resource is not this table.");
            }
        }
        return warnings;
    }
}
