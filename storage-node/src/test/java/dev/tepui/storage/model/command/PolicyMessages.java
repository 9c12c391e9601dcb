package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.PLAIN;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.model.table.TableChange;
import java.util.Map;

/** Sample catalogue messages for resource policies. */
final class PolicyMessages {
    private static final ContinuousBackupsSpecification NO_BACKUPS = new ContinuousBackupsSpecification(false, null);

    private PolicyMessages() {}

    static void add(Map<String, Object> all) {
        all.put("request-declare-table-with-policies", declare(new ResourcePolicies("{1}", "{2}")));
        all.put("request-declare-table-without-policies", declare(ResourcePolicies.NONE));
        all.put("request-change-policy", change(new PolicyChange(true, "{1}", "{2}")));
        all.put("request-change-to-no-policy", change(new PolicyChange(false, null, null)));
        all.put("reply-refused-policy", new Reply.Rejected(Reply.Rejected.Kind.POLICY_NOT_FOUND, "no"));
    }

    private static Request declare(ResourcePolicies policies) {
        return request(new Command.DeclareTable(
                TableChange.of(NO_BACKUPS).applyTo(PLAIN.ofExisting()).with(policies), null, "a-resource", "an-id", 1));
    }

    private static Request change(PolicyChange policy) {
        return request(new Command.ChangeTable("orders", TableChange.of(policy), 1));
    }
}
