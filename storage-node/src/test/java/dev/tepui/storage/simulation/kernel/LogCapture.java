package dev.tepui.storage.simulation.kernel;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.task.Stages;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/** Diverts the log of simulated members into the trace, and ends the run at an error. Other threads log as usual. */
final class LogCapture extends TurboFilter {
    private static final InheritableThreadLocal<EventLoop> RUNNING = new InheritableThreadLocal<>();
    private static final LogCapture INSTANCE = new LogCapture();

    /** Captures the log of the calling thread, and of the threads that it creates meanwhile. */
    static void during(EventLoop loop, Runnable run) {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).getTurboFilterList().addIfAbsent(INSTANCE);
        RUNNING.set(loop);
        try {
            run.run();
        } finally {
            RUNNING.remove();
        }
    }

    static boolean isInside(EventLoop loop) {
        return RUNNING.get() == loop;
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable thrown) {
        EventLoop loop = RUNNING.get();
        if (loop == null) {
            return FilterReply.NEUTRAL;
        }
        if (format != null
                && level.isGreaterOrEqual(Level.INFO)
                && !logger.getName().equals("audit")) {
            FormattingTuple event = MessageFormatter.arrayFormat(format, arguments);
            loop.note(level + " " + event.getMessage());
            loop.faultPoints().pass(format);
            if (format.startsWith("job interrupted")) {
                loop.reach(Situation.JOB_INTERRUPTED);
            }
            Throwable cause = thrown == null ? event.getThrowable() : thrown;
            if (level == Level.ERROR && !isOfInjectedDamage(loop, format, cause)) {
                loop.fail(new AssertionError("a member has logged an error: " + event.getMessage(), cause));
            }
        }
        return FilterReply.DENY;
    }

    private static boolean isOfInjectedDamage(EventLoop loop, String format, Throwable causeOrNull) {
        return Stream.of(Situation.FILE_DAMAGED, Situation.READS_FAILED, Situation.DIVERGENCE_FOUND)
                        .anyMatch(loop.situations()::containsKey)
                && (format.startsWith("found damaged data")
                        || format.startsWith("skipping a write")
                        || Stages.unwrap(causeOrNull) instanceof DamageException);
    }
}
