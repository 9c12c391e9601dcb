package dev.tepui.storage.wire.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.table.TimeToLive;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeToLiveJsonTest {
    /** Items can still be deleted while the status is DISABLING, so it is not reported as DISABLED. */
    @ParameterizedTest
    @CsvSource({"ENABLING, ENABLED", "ENABLED, ENABLED", "DISABLING, DISABLING", "DISABLED, DISABLED"})
    void shouldReportEnabledAsSoonAsItemsAreToExpire(TimeToLive.Status status, String reported) {
        JsonText out = new JsonText();

        TimeToLiveJson.write(out.beginObject(), new TimeToLive(1, status, "expires"));

        assertThat(new String(out.toBytes(), StandardCharsets.UTF_8))
                .contains("\"TimeToLiveStatus\":\"" + reported + "\"");
    }
}
