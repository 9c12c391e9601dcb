package dev.tepui.storage.group.consensus.raft;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Collects the lines of one logger and its descendants until it is closed. */
public final class CapturedLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Logger logger;
    private final Level formerLevel;

    public CapturedLog(String name, Level level) {
        logger = (Logger) LoggerFactory.getLogger(name);
        formerLevel = logger.getLevel();
        start();
        logger.addAppender(this);
        logger.setLevel(level);
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(event.getFormattedMessage());
    }

    /** Returns the lines that mention an address, because other tests may log at the same time. */
    public List<String> about(String address) {
        return lines.stream().filter(line -> line.contains(address)).toList();
    }

    public void clear() {
        lines.clear();
    }

    @Override
    public void close() {
        logger.setLevel(formerLevel);
        logger.detachAppender(this);
    }
}
