package dev.tepui.e2e.kafka;

import dev.tepui.e2e.pool.SelfSignedCertificate;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.Ports;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;

/**
 * A single-node Apache Kafka cluster in KRaft mode, as a child process on the loopback address. It has a plaintext
 * listener, one for SASL over TLS and one for mTLS. It does not create topics automatically.
 */
public final class KafkaBroker implements AutoCloseable {
    /** The user for the SASL mechanisms PLAIN and SCRAM-SHA-512. */
    public static final String USER = "tepui";

    /** The password of {@link #USER}. */
    public static final String PASSWORD = "kafka-sink-password";

    private static final String HOST = "127.0.0.1";
    private static final Duration START_WITHIN = Duration.ofSeconds(90);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(20);

    private static final String LOGGING = """
            <configuration>
              <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern></encoder>
              </appender>
              <root level="WARN"><appender-ref ref="out"/></root>
            </configuration>
            """;

    /** The short session timeout lets a killed broker register again at once. */
    private static final String SETTINGS = """
            process.roles=broker,controller
            node.id=1
            log.dirs=data
            controller.quorum.voters=1@%1$s
            controller.listener.names=CONTROLLER
            listeners=CONTROLLER://%1$s,PLAINTEXT://%2$s,SASL_SSL://%3$s,SSL://%4$s
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL
            broker.heartbeat.interval.ms=250
            broker.session.timeout.ms=3000
            auto.create.topics.enable=false
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            transaction.state.log.num.partitions=1
            log.cleaner.dedupe.buffer.size=2097152
            num.network.threads=1
            num.io.threads=2
            ssl.keystore.type=PEM
            ssl.keystore.location=broker.pem
            ssl.truststore.type=PEM
            ssl.truststore.location=certificate/ca.crt
            listener.name.ssl.ssl.client.auth=required
            sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
            listener.name.sasl_ssl.plain.sasl.jaas.config=\
            org.apache.kafka.common.security.plain.PlainLoginModule required user_%5$s="%6$s";
            listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=\
            org.apache.kafka.common.security.scram.ScramLoginModule required;
            """;

    private final ProjectFiles project;
    private final Path directory;
    private final List<String> jvmOptions;
    private final String plaintext = HOST + ":" + Ports.allocate();
    private final String sasl = HOST + ":" + Ports.allocate();
    private final String mutualTls = HOST + ":" + Ports.allocate();
    private ChildProcess process;

    private KafkaBroker(ProjectFiles project, Path directory, List<String> jvmOptions) {
        this.project = project;
        this.directory = directory;
        this.jvmOptions = jvmOptions;
    }

    /**
     * Formats a new broker's storage and starts it, without waiting until it is ready.
     *
     * @param directory the directory for data and logs, created if it does not exist
     */
    public static KafkaBroker start(ProjectFiles project, Path directory, List<String> jvmOptions) {
        KafkaBroker broker = new KafkaBroker(project, directory, jvmOptions);
        broker.configure();
        broker.format();
        broker.start();
        return broker;
    }

    private void configure() {
        SelfSignedCertificate.createIn(directory.resolve("certificate"), List.of("ip:" + HOST));
        String controller = HOST + ":" + Ports.allocate();
        try {
            Files.writeString(directory.resolve("broker.pem"), pem("tls.key") + pem("tls.crt"));
            Files.writeString(directory.resolve("logback.xml"), LOGGING);
            Files.writeString(
                    directory.resolve("server.properties"),
                    SETTINGS.formatted(controller, plaintext, sasl, mutualTls, USER, PASSWORD));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void format() {
        ChildProcess tool = startJava(
                "kafka.tools.StorageTool",
                "format",
                "--config=server.properties",
                "--cluster-id=" + Uuid.randomUuid(),
                "--add-scram=SCRAM-SHA-512=[name=" + USER + ",password=" + PASSWORD + "]");
        if (!tool.awaitExit(START_WITHIN) || tool.exitCode() != 0) {
            tool.kill();
            throw new IllegalStateException("cannot format the storage of the Kafka broker; see " + log());
        }
    }

    /** Starts the broker on its data, without waiting until it is ready. It must not be running. */
    public void start() {
        process = startJava("kafka.Kafka", "server.properties");
    }

    private ChildProcess startJava(String... command) {
        List<String> arguments = new ArrayList<>(jvmOptions);
        arguments.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-Dlogback.configurationFile=logback.xml"));
        arguments.addAll(List.of("-cp", project.root().resolve("e2e/target/kafka") + "/*"));
        arguments.addAll(List.of(command));
        return ChildProcess.startJava(arguments, Map.of(), directory, log());
    }

    private Path log() {
        return directory.resolve("broker.log");
    }

    /** Waits until the broker is ready, and creates topics with the given number of partitions and settings. */
    public void createTopics(List<String> names, int partitions, Map<String, String> settings) {
        List<NewTopic> topics = names.stream()
                .map(name -> new NewTopic(name, partitions, (short) 1).configs(settings))
                .toList();
        Admin admin = Admin.create(Map.of("bootstrap.servers", plaintext, "reconnect.backoff.max.ms", 100));
        try {
            var created = admin.createTopics(topics).all().toCompletionStage().toCompletableFuture();
            process.awaitUntil("the topics " + names + " exist; see " + log(), created::isDone, START_WITHIN);
            created.join();
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    /** The address of the listener without authentication. */
    public String plaintextAddress() {
        return plaintext;
    }

    /** The address of the listener for SASL over TLS. */
    public String saslAddress() {
        return sasl;
    }

    /** The address of the listener that requires a client certificate. */
    public String mutualTlsAddress() {
        return mutualTls;
    }

    /** Returns {@code ca.crt}, {@code tls.crt} or {@code tls.key}. The certificate is valid for clients too. */
    public String pem(String file) {
        try {
            return Files.readString(directory.resolve("certificate").resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The broker's current process. */
    public ChildProcess process() {
        return process;
    }

    /** Kills the broker and waits until it has exited. */
    public void kill() {
        process.kill();
        if (!process.awaitExit(STOP_WITHIN)) {
            throw new IllegalStateException("the Kafka broker is still running after SIGKILL");
        }
    }

    @Override
    public void close() {
        kill();
    }
}
