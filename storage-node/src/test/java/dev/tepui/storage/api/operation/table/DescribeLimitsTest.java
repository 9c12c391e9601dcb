package dev.tepui.storage.api.operation.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ReadMemoryAllowance;
import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.wire.json.JsonText;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescribeLimitsTest {
    /** Each case sets quotas only for read units, not for write units. */
    @ParameterizedTest
    @CsvSource({"0, 0, 40000, 80000", "500, 2000, 500, 2000", "0, 2000, 2000, 2000", "90000, 0, 90000, 90000"})
    void shouldReportQuotasIfSet(long ofTable, long ofPool, long table, long account) {
        JsonText out = new JsonText();

        new DescribeLimits(() -> new Quotas(ofTable, 0, ofPool, 0))
                .handle(new Call(
                        Caller.ITSELF, null, new byte[0], ReadMemoryAllowance.UNLIMITED, TableUsageObserver.NONE))
                .toCompletableFuture()
                .join()
                .write(out);

        assertThat(new String(out.array(), 0, out.length(), StandardCharsets.UTF_8))
                .isEqualTo("{\"AccountMaxReadCapacityUnits\":" + account + ",\"AccountMaxWriteCapacityUnits\":80000,"
                        + "\"TableMaxReadCapacityUnits\":" + table + ",\"TableMaxWriteCapacityUnits\":40000}");
    }
}
