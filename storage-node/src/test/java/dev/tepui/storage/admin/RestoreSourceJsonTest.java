package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.catalogue.RestoreSource;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoreSourceJsonTest {
    @Test
    void shouldReadTheRestoreSource() {
        assertThat(RestoreSourceJson.read(null)).isNull();
        assertThat(RestoreSourceJson.read(new JsonObject("{\"tableName\":\"a\",\"time\":1764000000.25}")))
                .isEqualTo(new RestoreSource(null, "a", null, 1_764_000_000_250L));
        assertThat(RestoreSourceJson.read(new JsonObject("{\"importArn\":\"a\"}")))
                .isEqualTo(new RestoreSource(null, null, "a", 0));
        for (String wrong : List.of(
                "{}",
                "{\"backupArn\":\"a\",\"tableName\":\"b\"}",
                "{\"backupArn\":\"a\",\"time\":1}",
                "{\"tableName\":\"a\",\"time\":\"now\"}",
                "{\"tableName\":7}")) {
            assertThatThrownBy(() -> RestoreSourceJson.read(new JsonObject(wrong)))
                    .as(wrong)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
