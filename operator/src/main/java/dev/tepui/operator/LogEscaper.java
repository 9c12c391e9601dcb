package dev.tepui.operator;

import dev.tepui.admin.text.Printable;
import io.quarkus.logging.LoggingFilter;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import org.jboss.logmanager.ExtFormatter;
import org.jboss.logmanager.ExtLogRecord;

/** Escapes the messages of log records and their exceptions, so that the text of a manifest cannot forge a line. */
@LoggingFilter(name = "escape")
public final class LogEscaper implements Filter {
    @Override
    public boolean isLoggable(LogRecord logged) {
        if (logged instanceof ExtLogRecord entry) {
            entry.setMessage(Printable.of(new MessageFormatter().format(entry)), ExtLogRecord.FormatStyle.NO_FORMAT);
            if (entry.getThrown() != null) {
                entry.setThrown(escaped(entry.getThrown(), Collections.newSetFromMap(new IdentityHashMap<>())));
            }
        }
        return true;
    }

    private static Throwable escaped(Throwable original, Set<Throwable> seen) {
        Throwable copy = new EscapedException(original);
        if (seen.add(original)) {
            if (original.getCause() != null) {
                copy.initCause(escaped(original.getCause(), seen));
            }
            for (Throwable suppressed : original.getSuppressed()) {
                copy.addSuppressed(escaped(suppressed, seen));
            }
        }
        return copy;
    }

    private static final class MessageFormatter extends ExtFormatter {
        @Override
        public String format(ExtLogRecord entry) {
            return formatMessage(entry);
        }
    }

    /** Prints the class, message and stack trace of the original. */
    @SuppressWarnings("OverrideThrowableToString")
    private static final class EscapedException extends Exception {
        private static final long serialVersionUID = 1;

        EscapedException(Throwable original) {
            super(Printable.of(original.toString()));
            setStackTrace(original.getStackTrace());
        }

        @Override
        public String toString() {
            return getMessage();
        }
    }
}
