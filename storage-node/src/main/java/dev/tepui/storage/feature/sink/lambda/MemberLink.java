package dev.tepui.storage.feature.sink.lambda;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Sends function messages to the members of the pool, including this one. Thread-safe and non-blocking. */
interface MemberLink {
    /** Returns this member's address. */
    String self();

    /** Returns the addresses of all current members. */
    List<String> members();

    /** Sends a message. A message to this member is handled before the call returns, so hold no lock. */
    CompletionStage<byte[]> send(String address, FunctionMessage message);
}
