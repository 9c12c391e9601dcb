package dev.tepui.storage.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogLayoutTest {
    private static String line(String format, String template, Object... arguments) {
        LoggerContext context = new LoggerContext();
        LogLayout layout = new LogLayout();
        layout.setContext(context);
        layout.setPattern("%level %msg%rEx{1}");
        layout.setFormat(format);
        layout.start();
        return layout.doLayout(new LoggingEvent("", context.getLogger("a.B"), Level.WARN, template, null, arguments));
    }

    @Test
    void shouldWriteOneLineOfJsonWithFactsAndStackTrace() {
        String line = line("json", "cannot purge group={} reason={}", 3, "a \"b\"\nc=d", new IOException("full"));

        assertThat(line).endsWith("}\n").hasLineCount(1);
        JsonObject json = new JsonObject(line);
        assertThat(OffsetDateTime.parse(json.getString("time"))).isNotNull();
        assertThat(json.getString("stackTrace")).contains("IOException: full", "LogLayoutTest");
        assertThat(json.getMap())
                .hasSize(7)
                .containsEntry("level", "WARN")
                .containsEntry("logger", "a.B")
                .containsEntry("message", "cannot purge group=3 reason=a \"b\"\nc=d")
                .containsEntry("group", "3")
                .containsEntry("reason", "a \"b\"\nc=d");
    }

    @Test
    void shouldSkipPlaceholdersWithoutKeyOrArgumentAndKeepTheStandardFields() {
        JsonObject json = new JsonObject(line("json", "{} level={} table={} index={}", "x", 7, null));

        assertThat(json.getMap())
                .containsOnlyKeys("time", "level", "logger", "message", "table")
                .containsEntry("level", "WARN")
                .containsEntry("table", "null");
    }

    @Test
    void shouldSplitPreformattedFacts() {
        JsonObject json = new JsonObject(line("json", "task failed {} reason={}", "task=expiry group=2", "a=b"));

        assertThat(json.getMap())
                .containsEntry("task", "expiry")
                .containsEntry("group", "2")
                .doesNotContainKey("a");
    }

    @Test
    void shouldWriteTextUnlessJsonIsSelected() {
        assertThat(line("text", "started member={}", "a-0")).isEqualTo("WARN started member=a-0");
        assertThat(line("xml", "started member={}", "a-0")).isEqualTo("WARN started member=a-0");
    }

    @Test
    void shouldLetNoMessageBeginALineOfText() {
        Exception failure = new IOException("a\nforged", new IOException("b\nforged"));
        failure.addSuppressed(new IOException("c\rforged"));

        String text = line("text", "failed reason={}", "d\nforged \u001b[2J", failure);

        assertThat(text.lines()).noneMatch(line -> line.startsWith("forged"));
        assertThat(text).contains("reason=d\\u000aforged \\u001b[2J", "IOException: b\\u000aforged", "\tat ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "json"})
    void shouldKeepOnlyTheOriginOfUrls(String format) {
        String line = line(
                format,
                "cannot post url={} reason={}",
                "https://user:secret@hooks.example:8443/secret?key=secret",
                "no response from (http://[::1]:80?secret). Check it",
                new IOException("POST HTTP://hooks.example/secret failed"));

        assertThat(line)
                .contains("url=https://hooks.example:8443 ", "(http://[::1]:80).", "HTTP://hooks.example failed")
                .doesNotContain("secret");
    }
}
