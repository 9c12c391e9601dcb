package com.alipay.sofa.jraft.util;

import com.lmax.disruptor.EventFactory;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.dsl.Disruptor;
import com.lmax.disruptor.dsl.ProducerType;
import dev.tepui.storage.group.consensus.raft.jraft.SharedDisruptor;
import java.util.concurrent.ThreadFactory;

/**
 * Replaces JRaft's class of this name, which starts four threads per group and has no extension point. If JRaft's jar
 * comes first on the class path, those threads run instead, which is correct but slower.
 */
public final class DisruptorBuilder<T> {
    private EventFactory<T> events;
    private int size;

    private DisruptorBuilder() {}

    /** Creates a builder. */
    public static <T> DisruptorBuilder<T> newInstance() {
        return new DisruptorBuilder<>();
    }

    /** Sets the factory that fills the queue's slots. */
    public DisruptorBuilder<T> setEventFactory(EventFactory<T> eventFactory) {
        events = eventFactory;
        return this;
    }

    /** Sets the number of slots. */
    public DisruptorBuilder<T> setRingBufferSize(int ringBufferSize) {
        size = ringBufferSize;
        return this;
    }

    /** Has no effect, because the queue has no thread. */
    public DisruptorBuilder<T> setThreadFactory(ThreadFactory unused) {
        return this;
    }

    /** Has no effect, because the queue always allows concurrent producers. */
    public DisruptorBuilder<T> setProducerType(ProducerType unused) {
        return this;
    }

    /** Has no effect, because no thread waits for events. */
    public DisruptorBuilder<T> setWaitStrategy(WaitStrategy unused) {
        return this;
    }

    /** Creates the queue. */
    public Disruptor<T> build() {
        return SharedDisruptor.create(events, size);
    }
}
