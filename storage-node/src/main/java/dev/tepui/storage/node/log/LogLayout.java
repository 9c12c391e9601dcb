package dev.tepui.storage.node.log;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.pattern.RootCauseFirstThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.CoreConstants;
import dev.tepui.admin.text.Printable;
import dev.tepui.storage.model.table.Urls;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.helpers.MessageFormatter;

/**
 * Formats a log event with the configured pattern, or as one line of JSON. In JSON, each {@code key={}} of the message
 * template also becomes a field, and so does each {@code key=value} in an argument without a key. Values are always
 * strings, because log stores reject a field that changes its type.
 *
 * <p>URLs keep only their scheme, host and port. In text, messages are escaped, so that they cannot forge a line.
 */
public final class LogLayout extends PatternLayout {
    private static final Pattern PLACEHOLDER = Pattern.compile("(?:(\\w+)=)?\\{}");
    private static final Pattern FACT = Pattern.compile("(\\w+)=(\\S+)");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSXXX").withZone(ZoneId.systemDefault());

    private boolean json;

    public LogLayout() {
        getInstanceConverterMap().put("msg", MessageText::new);
        getInstanceConverterMap().put("rEx", StackTraceText::new);
    }

    /** Called by Logback. Any format but {@code json} selects text, so that an invalid one can still be reported. */
    public void setFormat(String format) {
        json = format.strip().equals("json");
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        if (!json) {
            return Urls.withoutSecrets(super.doLayout(event));
        }
        JsonObject line = new JsonObject()
                .put("time", TIME.format(event.getInstant()))
                .put("level", event.getLevel().toString())
                .put("logger", event.getLoggerName())
                .put("message", event.getFormattedMessage());
        if (event.getThrowableProxy() != null) {
            line.put("stackTrace", ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
        if (event.getMessage() != null && event.getArgumentArray() != null) {
            addFacts(line, event.getMessage(), event.getArgumentArray());
        }
        line.getMap().replaceAll((key, value) -> value instanceof String text ? Urls.withoutSecrets(text) : value);
        return line.encode() + CoreConstants.LINE_SEPARATOR;
    }

    private static void addFacts(JsonObject line, String template, Object[] arguments) {
        Matcher placeholder = PLACEHOLDER.matcher(template);
        for (int i = 0; i < arguments.length && placeholder.find(); i++) {
            String key = placeholder.group(1);
            String value = MessageFormatter.basicArrayFormat("{}", new Object[] {arguments[i]});
            if (key != null) {
                line.getMap().putIfAbsent(key, value);
            } else {
                FACT.matcher(value).results().forEach(fact -> line.getMap().putIfAbsent(fact.group(1), fact.group(2)));
            }
        }
    }

    private static final class MessageText extends ClassicConverter {
        @Override
        public String convert(ILoggingEvent event) {
            return Printable.of(event.getFormattedMessage());
        }
    }

    private static final class StackTraceText extends RootCauseFirstThrowableProxyConverter {
        @Override
        protected String throwableProxyToString(IThrowableProxy failure) {
            return super.throwableProxyToString(new EscapedFailure(failure));
        }
    }

    private record EscapedFailure(IThrowableProxy original) implements IThrowableProxy {
        @Override
        public String getMessage() {
            return Printable.of(original.getMessage());
        }

        @Override
        public String getClassName() {
            return original.getClassName();
        }

        @Override
        public StackTraceElementProxy[] getStackTraceElementProxyArray() {
            return original.getStackTraceElementProxyArray();
        }

        @Override
        public int getCommonFrames() {
            return original.getCommonFrames();
        }

        @Override
        public IThrowableProxy getCause() {
            return original.getCause() == null ? null : new EscapedFailure(original.getCause());
        }

        @Override
        public IThrowableProxy[] getSuppressed() {
            return original.getSuppressed() == null
                    ? null
                    : Arrays.stream(original.getSuppressed())
                            .map(EscapedFailure::new)
                            .toArray(IThrowableProxy[]::new);
        }

        @Override
        public boolean isCyclic() {
            return original.isCyclic();
        }
    }
}
