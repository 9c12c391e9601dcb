package dev.tepui.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.logging.Level;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.junit.jupiter.api.Test;

class LogEscaperTest {
    @Test
    void shouldLetNoMessageBeginALine() {
        ExtLogRecord entry = new ExtLogRecord(Level.WARNING, "failed reason=%s", ExtLogRecord.FormatStyle.PRINTF, "");
        entry.setParameters(new Object[] {"100%s\nforged"});
        entry.setThrown(new IllegalStateException("a\nforged", new IOException("b\rforged")));

        assertThat(new LogEscaper().isLoggable(entry)).isTrue();

        String text = new PatternFormatter("%s%e%n").format(entry);
        assertThat(text.lines()).noneMatch(line -> line.startsWith("forged"));
        assertThat(text)
                .startsWith("failed reason=100%s\\u000aforged: java.lang.IllegalStateException: a\\u000aforged")
                .contains("Caused by: java.io.IOException: b\\u000dforged", "LogEscaperTest");
    }
}
