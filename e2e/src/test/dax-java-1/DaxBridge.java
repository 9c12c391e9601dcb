import com.amazon.dax.client.dynamodbv2.ClientConfig;
import com.amazon.dax.client.dynamodbv2.ClusterDaxClient;
import com.amazonaws.AmazonServiceException;
import com.amazonaws.auth.EnvironmentVariableCredentialsProvider;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDB;
import com.amazonaws.services.dynamodbv2.model.AttributeValue;
import com.amazonaws.services.dynamodbv2.model.TransactionCanceledException;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

// Accepts DynamoDB requests over HTTP, and executes them with the DAX client for Java 1. Prints its port, and exits
// when its input ends. Run by DaxBridge of the conformance tests, with the DAX endpoint as its argument.

/** The fields of the SDK's model have the names of the API's members, with a first letter in lower case. */
static final ObjectMapper JSON = new ObjectMapper()
        .setVisibility(PropertyAccessor.ALL, Visibility.NONE)
        .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
        .setPropertyNamingStrategy(PropertyNamingStrategy.UPPER_CAMEL_CASE)
        .setSerializationInclusion(JsonInclude.Include.NON_NULL)
        .addMixIn(AttributeValue.class, NullMember.class);

/** The only field with another name. */
static class NullMember {
    @JsonProperty("NULL")
    Boolean nULLValue;
}

void main(String[] arguments) throws IOException {
    AmazonDynamoDB dax = new ClusterDaxClient(new ClientConfig()
            .withEndpoints(arguments[0])
            .withRegion(System.getenv("AWS_REGION"))
            .withCredentialsProvider(new EnvironmentVariableCredentialsProvider())
            .withConnectTimeout(15, TimeUnit.SECONDS)
            .withReadRetries(0)
            .withWriteRetries(0));
    System.setProperty("sun.net.httpserver.nodelay", "true");
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> handle(dax, call));
    server.start();
    IO.println("port=" + server.getAddress().getPort());
    System.in.readAllBytes();
    System.exit(0);
}

void handle(AmazonDynamoDB dax, HttpExchange call) throws IOException {
    String operation = call.getRequestHeaders().getFirst("X-Amz-Target").split("\\.")[1];
    try {
        Class<?> type = Class.forName("com.amazonaws.services.dynamodbv2.model." + operation + "Request");
        String method = Character.toLowerCase(operation.charAt(0)) + operation.substring(1);
        Object request = JSON.readValue(call.getRequestBody(), type);
        respond(call, 200, AmazonDynamoDB.class.getMethod(method, type).invoke(dax, request));
    } catch (ReflectiveOperationException | IOException e) {
        Throwable failure = e instanceof InvocationTargetException ? e.getCause() : e;
        if (failure instanceof AmazonServiceException rejected) {
            Map<String, Object> error = new HashMap<>();
            error.put("__type", rejected.getErrorCode());
            error.put("message", rejected.getErrorMessage());
            if (rejected instanceof TransactionCanceledException cancelled) {
                error.put("CancellationReasons", cancelled.getCancellationReasons());
            }
            respond(call, rejected.getStatusCode(), error);
        } else {
            failure.printStackTrace();
            respond(call, 500, Map.of("__type", "ClientFailure", "message", failure.toString()));
        }
    }
}

void respond(HttpExchange call, int status, Object body) throws IOException {
    try (call) {
        byte[] json = JSON.writeValueAsBytes(body);
        call.sendResponseHeaders(status, json.length);
        call.getResponseBody().write(json);
    }
}
