package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.TableState;
import dev.tepui.storage.background.delivery.BackfillProgress;
import dev.tepui.storage.background.delivery.Backlog;
import dev.tepui.storage.feature.sink.SinkStates;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.TableCodec;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.simulation.MemoryTables;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator reads and writes the same golden files. */
class SinksJsonTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/admin");

    @Test
    void shouldDeclareAndShowSinksAsTheGoldenFiles() throws IOException {
        AdminJson.PutTable put = AdminJson.putTable(Buffer.buffer(golden("put-table-with-sinks.json")));
        TableDefinitionJson definitions = new TableDefinitionJson(ApiModel.load(TableDefinitionJson.OPERATIONS));
        Reply reply = new MemoryTables()
                .declare(definitions.read(put.definition()), put.sinks(), put.resource())
                .toCompletableFuture()
                .join();
        Table table = ((Reply.TableIs) reply).table();
        List<TableSink> sinks = table.consumers().sinks().all();

        List<TableState.Sink> states = List.of(
                SinkStates.describe(sinks.get(0), Backlog.NONE.ageSeconds(1_000_000), null, null),
                SinkStates.describe(
                        sinks.get(1), new Backlog(10_000, null).ageSeconds(100_999), "HTTP 503: overloaded", null));

        assertThat(json(states))
                .isEqualTo(new JsonObject(golden("table-state-with-sinks.json")).getJsonArray("streamSinks"));
    }

    private static JsonArray json(List<TableState.Sink> states) {
        return Buffer.buffer(AdminCodec.write(states)).toJsonArray();
    }

    @Test
    void shouldDistinguishUnspecifiedFromEmpty() throws IOException {
        JsonObject body = new JsonObject(golden("put-table.json"));

        assertThat(AdminJson.putTable(body.toBuffer()).sinks()).isNull();
        assertThat(AdminJson.putTable(body.put("streamSinks", List.of()).toBuffer())
                        .sinks())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'name':'Shop','url':'http://a'}                                 | lower-case",
                "{'name':'shop'}                                                  | shop must have exactly one",
                "{'name':'shop','url':'ftp://a'}                                  | url must be an http or https URL",
                "{'name':'shop','url':'http://user:word@a'}                       | without user name",
                "{'name':'shop','url':'http:///x'}                                | url",
                "{'name':'shop','url':'http://a b'}                               | url: Illegal character",
                "{'name':'shop','url':'http://a','deadLetterUrl':'a'}             | deadLetterUrl must be",
                "{'name':'shop','url':'http://a','batchSize':0}                   | batchSize must be from 1 to 1000",
                "{'name':'shop','url':'http://a','batchSize':'5'}                 | batchSize must be from 1 to 1000",
                "{'name':'shop','url':'http://a','timeoutSeconds':301}            | timeoutSeconds must be from"
                        + " 1 to 300",
                "{'name':'shop','url':'http://a','eventNames':[]}                 | eventNames must be a non-empty",
                "{'name':'shop','url':'http://a','eventNames':['PUT']}            | PUT must be one of [INSERT,",
                "{'name':'shop','url':'http://a','streamViewType':'ALL'}          | ALL must be one of [KEYS_ONLY,",
                "{'name':'shop','url':'http://a','maximumRecordAgeInSeconds':59}  | from 60 to 604800, or -1",
                "{'name':'shop','url':'http://a','maximumRetryAttempts':3}        | maximumRetryAttempts requires a"
                        + " deadLetterUrl",
            })
    void shouldRejectAnInvalidSink(String sink, String text) throws IOException {
        String quoted = sink.replace('\'', '"');

        assertThatThrownBy(() -> read("[" + quoted + "]"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(text);
    }

    /** A sink's settings survive the admin API and the catalogue's binary format, and defaults are not reported. */
    @Test
    void shouldReportFunctionAndKafkaSinksAsDeclared() throws IOException {
        JsonArray states = new JsonArray(golden("sinks-of-every-kind.json"));
        JsonArray definitions = new JsonArray();
        states.forEach(state -> definitions.add(((JsonObject) state).getJsonObject("definition")));
        BinaryWriter stored = new BinaryWriter(64);
        TableCodec.putSinks(stored, SinksJson.read(definitions));
        List<TableState.Sink> read = TableCodec.getSinks(new BinaryReader(stored.toByteArray())).stream()
                .map(sink -> SinkStates.describe(
                        new TableSink(sink, 1, TableSink.Status.ACTIVE),
                        0,
                        null,
                        sink.start() == StreamSink.Start.SNAPSHOT ? new BackfillProgress(37.5, 100, true, true) : null))
                .toList();

        assertThat(json(read)).isEqualTo(states);
    }

    /** Such a sink is allowed during a rolling upgrade, and keeps its bytes. */
    @Test
    void shouldTreatExplicitDefaultsAsAbsent() {
        JsonArray sinks = new JsonArray("""
                [{"name": "shop", "url": "http://a", "format": "CloudEvents", "filterCriteria": {"filters": []},
                  "functionResponseTypes": [], "maximumBatchingWindowInSeconds": 0, "parallelizationFactor": 1,
                  "bisectBatchOnFunctionError": false, "startingPosition": "LATEST", "initialSnapshot": false}]
                """);

        assertThat(SinksJson.read(sinks).getFirst().usesIntegrations()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'url':'http://a','function':{}                                  | exactly one of url, function and kafka
            'function':{}                                                   | function requires a credentialsSecretName
            'function':7                                                    | function must be an object
            'function':{'name':'a b'}                                       | function.name must have
            'function':{},'format':'Lambda'                                 | format requires a url
            'url':'http://a','format':'XML'                                 | one of [CloudEvents, Lambda]
            'kafka':{'topic':'t'}                                           | kafka.bootstrapServers must list
            'kafka':{'bootstrapServers':['a'],'topic':'t'}                  | each as host:port
            'kafka':{'bootstrapServers':['a:65536'],'topic':'t'}            | each as host:port
            'kafka':{'bootstrapServers':['a:1']}                            | kafka.topic is required
            'kafka':{'bootstrapServers':['a:1'],'topic':'..'}               | kafka.topic must have
            'kafka':{'bootstrapServers':['a:1'],'topic':'t','deadLetterTopic':'t'} | must differ
            'kafka':{'bootstrapServers':['a:1'],'topic':'t','compression':'zstd'} | one of [none, gzip, lz4]
            'kafka':{'bootstrapServers':['a:1'],'topic':'t'},'maximumRetryAttempts':1 | or a kafka.deadLetterTopic
            'kafka':{'bootstrapServers':['a:1'],'topic':'t','deadLetterTopic':'d'},'deadLetterUrl':'http://a' | not both
            'url':'http://a','credentialsSecretName':'A/b'                  | the name of a Kubernetes Secret
            'url':'http://a','deadLetterCredentialsSecretName':'a'          | requires a deadLetterUrl
            'url':'http://a','bisectBatchOnFunctionError':true              | require a function
            'url':'http://a','functionResponseTypes':['All']                | only ReportBatchItemFailures
            'url':'http://a','format':'Lambda','timeoutSeconds':901         | from 1 to 900
            'url':'http://a','maximumBatchingWindowInSeconds':301           | from 0 to 300
            'url':'http://a','parallelizationFactor':0                      | from 1 to 10
            'url':'http://a','startingPosition':'SNAPSHOT'                  | must be LATEST or TRIM_HORIZON
            'url':'http://a','startingPosition':'TRIM_HORIZON','initialSnapshot':true | not both
            'url':'http://a','eventNames':['REMOVE'],'initialSnapshot':true | requires INSERT in eventNames
            'url':'http://a','filterCriteria':{'filters':[{},{},{},{},{},{}]} | a list of at most 5
            'url':'http://a','filterCriteria':{'filters':[{'pattern':{}}]}  | must have a pattern
            'url':'http://a','filterCriteria':{'filters':[{'pattern':'{'}]} | filters[0].pattern is invalid
            """)
    void shouldRejectInvalidSettings(String members, String text) {
        JsonArray sinks = new JsonArray(("[{'name':'shop'," + members + "}]").replace('\'', '"'));

        assertThatThrownBy(() -> SinksJson.read(sinks))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(text);
    }

    @Test
    void shouldRejectDuplicateNamesAndTooManySinks() {
        String sink = "{\"name\":\"shop\",\"url\":\"http://a\"}";

        assertThatThrownBy(() -> read("[" + sink + "," + sink + "]")).hasMessage("two stream sinks are named shop");
        assertThatThrownBy(() -> read("[" + (sink + ",").repeat(10) + sink + "]"))
                .hasMessage("a table can have at most 10 stream sinks");
        assertThatThrownBy(() -> read("7")).hasMessage("streamSinks must be a list");
        assertThatThrownBy(() -> read("[7]")).hasMessage("each element of streamSinks must be an object");
    }

    private static void read(String sinks) throws IOException {
        String body = golden("put-table.json").stripTrailing();
        AdminJson.putTable(Buffer.buffer(body.substring(0, body.length() - 1) + ", \"streamSinks\": " + sinks + "}"));
    }

    private static String golden(String name) throws IOException {
        return Files.readString(GOLDEN.resolve(name));
    }
}
