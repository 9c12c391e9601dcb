package dev.tepui.junit;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Implements {@link TepuiTest}. */
final class TepuiExtension implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(TepuiExtension.class);

    /**
     * The servers by command line. JUnit's root store would not do: with several forks, Surefire creates one for each
     * class.
     */
    private static final Map<List<String>, ServerProcess> SERVERS = new HashMap<>();

    @Override
    public void beforeAll(ExtensionContext context) {
        // A nested class keeps the data of its enclosing class.
        if (annotation(context).isPresent()) {
            server(context).reset();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (annotation(annotatedClass(context)).orElseThrow().resetBetweenTests()) {
            server(context).reset();
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        server(context).checkRunning();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        // The comparison by name lets an application without the AWS SDK use the endpoint.
        return parameter.isAnnotated(TepuiEndpoint.class)
                || parameter
                        .getParameter()
                        .getType()
                        .getName()
                        .matches("software\\.amazon\\.awssdk\\..*\\.DynamoDb(Streams)?(Async)?Client");
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        if (!parameter.isAnnotated(TepuiEndpoint.class)) {
            return SdkClients.get(type, server(context).endpoint());
        }
        if (type != URI.class) {
            throw new ParameterResolutionException(
                    "@TepuiEndpoint cannot supply a " + type.getName() + ". Declare the parameter as a java.net.URI.");
        }
        return server(context).endpoint();
    }

    /** A class keeps its server even if the process exits, because the class may hold clients and expect data. */
    static ServerProcess server(ExtensionContext context) {
        ExtensionContext owner = annotatedClass(context);
        return owner.getStore(NAMESPACE)
                .getOrComputeIfAbsent(owner.getUniqueId(), id -> startOrReuse(owner), ServerProcess.class);
    }

    private static synchronized ServerProcess startOrReuse(ExtensionContext owner) {
        Settings settings = new Settings(owner::getConfigurationParameter, System.getenv());
        TepuiTest test = annotation(owner).orElseThrow();
        List<String> command = ServerCommand.serve(settings, List.of(test.manifests()), test.throttling());
        ServerProcess server = SERVERS.get(command);
        if (server == null || !server.isRunning()) {
            server = ServerProcess.start(command, ServerProcess.START_TIMEOUT);
            Runtime.getRuntime().addShutdownHook(new Thread(server::stop, "tepui-shutdown"));
            SERVERS.put(command, server);
        }
        return server;
    }

    private static ExtensionContext annotatedClass(ExtensionContext context) {
        return annotation(context).isPresent()
                ? context
                : annotatedClass(context.getParent().orElseThrow());
    }

    private static Optional<TepuiTest> annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), TepuiTest.class);
    }
}
