package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class CallTest {
    /** A member that has just started learns the pool version while it looks up the table. */
    @Test
    void shouldIdentifyAnAttemptIfThePoolVersionBecomesKnownDuringTheRequest() {
        AtomicBoolean isDeduplicated = new AtomicBoolean();
        byte[] body = {'{', '}'};
        Structure request =
                RequestReader.read(ApiModel.load(Set.of("ListTables")).input("ListTables"), body);
        Call call = new Call(Caller.ITSELF, request, body, ReadMemoryAllowance.UNLIMITED, TableUsageObserver.NONE);
        call.setInvocation(new Invocation("id", 1), isDeduplicated::get);
        assertThat(call.attempt("write")).isNull();

        isDeduplicated.set(true);

        assertThat(call.attempt("write")).isNotNull();
    }
}
