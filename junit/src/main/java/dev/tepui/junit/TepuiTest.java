package dev.tepui.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs a test class against a Tepui server in a child process, and resets the server before each test.
 *
 * <p>Constructors, test methods and lifecycle methods can declare parameters of the types {@code DynamoDbClient},
 * {@code DynamoDbAsyncClient}, {@code DynamoDbStreamsClient} and {@code DynamoDbStreamsAsyncClient}, and a {@code URI}
 * marked {@link TepuiEndpoint}. The clients are shared, so do not close them.
 *
 * <p>Classes with the same {@link #manifests} and {@link #throttling} share one server, which runs until the JVM exits.
 * In a parallel run, the tests with this annotation hold a resource lock and therefore run sequentially.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(TepuiExtension.class)
@ResourceLock("dev.tepui.junit")
public @interface TepuiTest {
    /**
     * The files or directories with {@code Table} manifests, relative to the working directory. A reset empties these
     * tables and deletes all others.
     */
    String[] manifests() default {};

    /**
     * Controls whether the server is reset before each test. With {@code false}, it is reset only before the class, so
     * the tests share the data that a {@code BeforeAll} method writes.
     */
    boolean resetBetweenTests() default true;

    /** Controls whether the capacity limits of tables are enforced, as in DynamoDB. */
    boolean throttling() default true;
}
