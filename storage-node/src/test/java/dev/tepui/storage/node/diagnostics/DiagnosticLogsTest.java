package dev.tepui.storage.node.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.tepui.storage.api.request.CompletedRequest;
import dev.tepui.storage.model.catalogue.Destinations;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.task.LocalMachine;
import dev.tepui.storage.task.Timeline;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests what the tracer and the log of slow requests write to the member's log. */
class DiagnosticLogsTest {
    @Test
    void shouldIgnoreATraceHeaderThatTheLibraryCannotParse() {
        String header =
                "Root=1-5759e988-bd862e3fe1be46a994272793;Parent=53995c3f42cd8ad8;Sampled=0;Lineage=25:a87bd80c:";

        assertThat(logOf(RequestTracer.class, () -> {
                    try (var tracer =
                            new RequestTracer(URI.create("http://127.0.0.1:1"), "pool", "a", LocalMachine.INSTANCE)) {
                        tracer.accept(request("orders", Map.of("X-Amzn-Trace-Id", header)));
                    }
                }))
                .isEmpty();
    }

    @Test
    void shouldReportFailedExportsOnOneLinePerMinute() {
        var handler = new RequestTracer.SdkLogHandler();

        assertThat(logOf(RequestTracer.class, () -> {
                    for (int second = 0; second <= 60; second += 10) {
                        LogRecord failure = new LogRecord(java.util.logging.Level.WARNING, "failed\nERROR forged");
                        failure.setInstant(Instant.EPOCH.plusSeconds(second));
                        handler.publish(failure);
                    }
                }))
                .hasSize(2)
                .allMatch(line -> line.endsWith("reason=failed ERROR forged"));
    }

    @Test
    void shouldNameATenantsSlowTableByItsNamespace() {
        Account account = new Account("111111111111");
        Tenant red =
                new Tenant(account, "red", "uid", Tenant.State.ACTIVE, Tenant.Limits.NONE, new Destinations(List.of()));
        var log = new SlowRequestLog(
                1, LocalMachine.INSTANCE, () -> new Tenants(new TreeMap<>(Map.of(account.id(), red))));
        CompletedRequest slow = request(account.qualify("orders"), Map.of());

        assertThat(logOf(SlowRequestLog.class, () -> log.accept(slow)))
                .singleElement()
                .asString()
                .contains(" table=red/orders ");
    }

    private static CompletedRequest request(String table, Map<String, String> headers) {
        AtomicLong nanos = new AtomicLong();
        Timeline timeline = new Timeline(() -> nanos.addAndGet(1_000_000_000));
        return new CompletedRequest("PutItem", table, "OK", "id", Caller.ITSELF, 1, 1, timeline, headers::get);
    }

    private static List<String> logOf(Class<?> source, Runnable action) {
        Logger logger = (Logger) LoggerFactory.getLogger(source);
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(events);
        try {
            action.run();
        } finally {
            logger.detachAppender(events);
            logger.setLevel(null);
        }
        return events.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
