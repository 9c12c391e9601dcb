package dev.tepui.storage.model.policy;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.policy.Principals.Reach;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A parsed IAM policy. Immutable; evaluation is pure. */
public final class Policy {
    private final List<Statement> statements;
    private final Set<ConditionKey> usedKeys;

    Policy(List<Statement> statements, Set<ConditionKey> usedKeys) {
        this.statements = List.copyOf(statements);
        this.usedKeys = usedKeys;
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
