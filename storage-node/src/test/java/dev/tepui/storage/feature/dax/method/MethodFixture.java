package dev.tepui.storage.feature.dax.method;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.api.operation.ReadMemoryAllowance;
import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.api.operation.TestOperations;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.value.KeySchema;
import dev.tepui.storage.feature.dax.value.MemoryLists;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs DAX methods and their operations on an in-memory pool with the table {@code orders} ({@code who}: S, {@code no}:
 * N). Attribute list 2 is {@code total}.
 *
 * <p>Bytes are written in hex. Quoted text stands for its UTF-8 bytes without a head, and angle brackets enclose a byte
 * string with its head.
 */
final class MethodFixture {
    private static final ApiModel MODEL = Features.apiModel();

    private final InMemoryPool pool = new InMemoryPool();
    private final Operations operations =
            TestOperations.of(MODEL, pool.environment(pool, ItemSize.COLLECTION_MAX_BYTES));
    private final NameResolver names = new NameResolver(this::keys, new MemoryLists());

    MethodFixture() {
        call(
                "CreateTable",
                "{'TableName':'orders','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':["
                        + "{'AttributeName':'who','AttributeType':'S'},{'AttributeName':'no','AttributeType':'N'}],"
                        + "'KeySchema':[{'AttributeName':'who','KeyType':'HASH'},"
                        + "{'AttributeName':'no','KeyType':'RANGE'}]}");
        names.lists().number(List.of("total"));
    }

    private KeySchema keys(String table) {
        Table found = pool.current().get(table);
        if (found == null) {
            throw ApiError.tableNotFound();
        }
        return KeySchema.of(found.definition());
    }

    /** The response to a JSON request, as other clients send it. Apostrophes stand for double quotes. */
    String call(String operation, String request) {
        JsonText response = new JsonText();
        run(operation, request.replace('\'', '"').getBytes(StandardCharsets.UTF_8), response);
        return text(response);
    }

    /** The operation's request that a method's arguments translate to. */
    String request(long method, String arguments) {
        JsonText request = new JsonText();
        Methods.operation(method).request(read(method, arguments), names, request);
        return text(request);
    }

    /** The result that a method writes after the error codes. */
    String respond(long method, String arguments) {
        return respond(
                method,
                arguments,
                (request, response) -> run(Methods.operation(method).operation(), request, response));
    }

    /** The method's result for a fake operation response that would be hard to provoke. */
    String respond(long method, String arguments, Consumer<JsonOutput> operation) {
        return respond(method, arguments, (request, response) -> operation.accept(response));
    }

    private interface Service {
        void run(byte[] request, JsonOutput response);
    }

    private String respond(long method, String arguments, Service service) {
        JsonText request = new JsonText();
        Method.Result result = Methods.operation(method).request(read(method, arguments), names, request);
        ResponseTree response = new ResponseTree();
        service.run(request.toBytes(), response);
        CborWriter out = new CborWriter();
        result.write(response.root(), out);
        return HexFormat.of().formatHex(out.toBytes());
    }

    private static List<Object> read(long method, String arguments) {
        List<Object> read = CborReader.readAll(HexFormat.of().parseHex(hex(arguments)));
        assertThat(read).hasSize(Methods.operation(method).arguments());
        return read;
    }

    private void run(String operation, byte[] request, JsonOutput response) {
        Operations.Entry entry = operations.named(operation);
        Call call = new Call(
                Caller.ITSELF,
                RequestReader.read(entry.shape(), request),
                request,
                ReadMemoryAllowance.UNLIMITED,
                TableUsageObserver.NONE);
        try {
            entry.operation().handle(call).toCompletableFuture().join().write(response);
        } catch (RuntimeException failure) {
            throw ApiErrorMapper.toApiError(failure).orElseThrow(() -> failure);
        }
    }

    private static String text(JsonText json) {
        return new String(json.toBytes(), StandardCharsets.UTF_8).replace('"', '\'');
    }

    /** Converts the notation to plain hex digits. */
    static String hex(String notation) {
        return HexFormat.of().formatHex(new Notation(notation).bytes());
    }

    private static final class Notation {
        private final String text;
        private int next;

        Notation(String text) {
            this.text = text;
        }

        /** Reads up to the end of the current byte string or of the input. */
        byte[] bytes() {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            while (next < text.length() && text.charAt(next) != '>') {
                switch (text.charAt(next)) {
                    case ' ' -> next++;
                    case '"' -> {
                        int end = text.indexOf('"', next + 1);
                        out.writeBytes(text.substring(next + 1, end).getBytes(StandardCharsets.UTF_8));
                        next = end + 1;
                    }
                    case '<' -> {
                        next++;
                        out.writeBytes(new CborWriter().bytes(bytes()).toBytes());
                        next++;
                    }
                    default -> {
                        out.write(HexFormat.fromHexDigits(text, next, next + 2));
                        next += 2;
                    }
                }
            }
            return out.toByteArray();
        }
    }
}
