package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.lmax.disruptor.EventFactory;
import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.EventPoller;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.dsl.Disruptor;
import com.lmax.disruptor.dsl.EventHandlerGroup;
import com.lmax.disruptor.dsl.ProducerType;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A JRaft queue without a thread of its own. Publishing an event starts a task on {@link RaftThreads} that handles all
 * published events in order, in the same batches as a Disruptor thread would. It supports only what JRaft calls.
 */
public final class SharedDisruptor<T> extends Disruptor<T> {
    /** The queues whose handlers never wait for a task that they submit. The state machine's handler may. */
    private static final Set<Class<?>> OWNERS_OF_STEPS = Set.of(NodeImpl.class, LogManagerImpl.class);

    private final EventPoller<T> poller;

    /** The publications since the task last read the queue. The publisher that raises it from 0 starts the task. */
    private final AtomicInteger signals = new AtomicInteger();

    private final boolean runsSteps;
    private EventHandler<? super T> handler;
    private ExceptionHandler<? super T> onFailure;
    private volatile boolean stopped;

    private SharedDisruptor(EventFactory<T> events, int size, Signal signal) {
        super(events, size, Thread.ofVirtual().factory(), ProducerType.MULTI, signal);
        runsSteps = OWNERS_OF_STEPS.contains(events.getClass().getNestHost());
        poller = getRingBuffer().newPoller();
        getRingBuffer().addGatingSequences(poller.getSequence());
    }

    /** Creates a queue for {@code size} events, which must be a power of two. */
    public static <T> Disruptor<T> create(EventFactory<T> events, int size) {
        Signal signal = new Signal();
        SharedDisruptor<T> queue = new SharedDisruptor<>(events, size, signal);
        signal.onPublish = queue::onPublish;
        return queue;
    }

    /** The ring buffer calls its wait strategy after every publication. */
    private static final class Signal implements WaitStrategy {
        private Runnable onPublish;

        @Override
        public long waitFor(long sequence, Sequence cursor, Sequence dependent, SequenceBarrier barrier) {
            throw new UnsupportedOperationException("no thread waits for events");
        }

        @Override
        public void signalAllWhenBlocking() {
            onPublish.run();
        }
    }

    @SafeVarargs
    @Override
    public final EventHandlerGroup<T> handleEventsWith(EventHandler<? super T>... handlers) {
        handler = handlers[0];
        return null;
    }

    @Override
    public void setDefaultExceptionHandler(ExceptionHandler<? super T> exceptionHandler) {
        onFailure = exceptionHandler;
    }

    @Override
    public RingBuffer<T> start() {
        return getRingBuffer();
    }

    private void onPublish() {
        if (signals.getAndIncrement() == 0) {
            RaftThreads.execute(this::drain);
        }
    }

    private void drain() {
        int seen;
        do {
            RaftThreads.releaseFollowUps();
            seen = signals.get();
            if (runsSteps) {
                RaftThreads.runStep(this::handleBatch);
            } else {
                handleBatch();
            }
        } while (signals.addAndGet(-seen) > 0);
    }

    private void handleBatch() {
        try {
            poller.poll(this::handle);
        } catch (Exception failure) {
            throw new IllegalStateException("cannot report the failure of an event", failure);
        }
    }

    private boolean handle(T event, long sequence, boolean endsBatch) {
        try {
            if (!stopped) {
                handler.onEvent(event, sequence, endsBatch);
            }
        } catch (Exception | Error failure) {
            onFailure.handleEventException(failure, sequence, event);
        }
        return true;
    }

    /** Waits until the events so far have been handled. Later ones are discarded. */
    @Override
    public void shutdown() {
        long last = getRingBuffer().getCursor();
        while (poller.getSequence().get() < last) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        stopped = true;
    }
}
