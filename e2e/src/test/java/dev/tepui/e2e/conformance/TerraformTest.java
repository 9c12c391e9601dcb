package dev.tepui.e2e.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.process.Terraform;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests auto-scaled tables that Terraform manages. {@link Terraform} describes how to install it. */
@SystemTest
@Slow
@Conformance
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class TerraformTest {
    @TempDir
    private Path directory;

    private final Endpoint endpoint;

    TerraformTest(Endpoint endpoint) {
        this.endpoint = endpoint;
    }

    @Test
    void shouldApplyChangeAndDestroyAScaledTable() throws IOException {
        String table = endpoint.unique("terraform");
        Terraform terraform = new Terraform(
                directory, "main.tf", Map.of("endpoint", endpoint.uri().toString(), "table", table));
        endpoint.deleteInTheEnd(table);

        terraform.run("apply", "-auto-approve").ok().shows("4 added");
        terraform.planShowsNothing();
        terraform.run("apply", "-auto-approve", "-var=max_capacity=200").ok().shows("0 added, 2 changed, 0 destroyed");
        terraform.planShowsNothing("-var=max_capacity=200");
        terraform.run("destroy", "-auto-approve").ok().shows("4 destroyed");

        assertThat(endpoint.client().listTables().tableNames()).doesNotContain(table);
    }
}
