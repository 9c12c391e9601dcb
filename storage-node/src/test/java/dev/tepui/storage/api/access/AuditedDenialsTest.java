package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.identity.AccessSettings;
import org.junit.jupiter.api.Test;

class AuditedDenialsTest {
    @Test
    void shouldLogNoKeysUnlessItemRequestsAreAudited() {
        try (PolicyServer server = new PolicyServer(AccessSettings.Mode.REQUIRED)) {
            server.attach("""
                    {`Statement`: {`Effect`: `Allow`, `Principal`: `*`, `Action`: `dynamodb:GetItem`, `Resource`: `*`,
                     `Condition`: {`ForAllValues:StringEquals`: {`dynamodb:LeadingKeys`: `ada`}}}}""");
            server.authenticateAs(PolicyServer.session(null));
            server.audit.taken();

            server.call("GetItem", "{`TableName`: `people`, `Key`: {`pk`: {`S`: `bob`}, `sk`: {`S`: `1`}}}");

            assertThat(server.audit.taken())
                    .singleElement()
                    .asString()
                    .contains("AccessDeniedException", "table/people")
                    .doesNotContain("bob");
        }
    }
}
