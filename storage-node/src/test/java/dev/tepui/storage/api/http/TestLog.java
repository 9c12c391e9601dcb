package dev.tepui.storage.api.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** A logger that records its lines for assertions. */
public final class TestLog extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;

    private final transient Queue<String> lines = new ConcurrentLinkedQueue<>();
    private volatile Level level = Level.INFO;

    public void set(Level lowest) {
        level = lowest;
    }

    /** The lines since the last call. */
    public List<String> taken() {
        List<String> taken = new ArrayList<>();
        for (String line = lines.poll(); line != null; line = lines.poll()) {
            taken.add(line);
        }
        return taken;
    }

    private boolean isEnabled(Level asked) {
        return asked.toInt() >= level.toInt();
    }

    @Override
    public boolean isTraceEnabled() {
        return isEnabled(Level.TRACE);
    }

    @Override
    public boolean isDebugEnabled() {
        return isEnabled(Level.DEBUG);
    }

    @Override
    public boolean isInfoEnabled() {
        return isEnabled(Level.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
        return isEnabled(Level.WARN);
    }

    @Override
    public boolean isErrorEnabled() {
        return isEnabled(Level.ERROR);
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level asked, Marker marker, String pattern, Object[] arguments, Throwable failure) {
        lines.add(MessageFormatter.basicArrayFormat(pattern, arguments));
    }
}
