package dev.tepui.storage.group.consensus.raft.jraft;

import com.alipay.sofa.jraft.core.FSMCallerImpl;
import com.alipay.sofa.jraft.core.NodeImpl;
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
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * A JRaft queue without a thread of its own. Publishing an event starts a task on {@link RaftThreads} that handles all
 * published events in order, in the same batches as a Disruptor thread would. It supports only what JRaft calls.
 */
public final class SharedDisruptor<T> extends Disruptor<T> {
    /** A follower schedules applying before it acknowledges entries. The extra pass sends the acknowledgement first. */
    private static final BriefTasks APPLYING = new BriefTasks(
            task -> RaftThreads.STEPS.execute(() -> RaftThreads.STEPS.execute(task)),
            RaftThreads::execute,
            System::nanoTime);

    private final EventPoller<T> poller;

    /** The publications since the task last read the queue. The publisher that raises it from 0 starts the task. */
    private final AtomicInteger signals = new AtomicInteger();

    private volatile Runnable scheduler;
    private EventHandler<? super T> handler;
    private ExceptionHandler<? super T> onFailure;
    private volatile boolean stopped;

    private SharedDisruptor(EventFactory<T> events, int size, Signal signal) {
        super(events, size, Thread.ofVirtual().factory(), ProducerType.MULTI, signal);
        Executor threads = threadsOf(events.getClass().getEnclosingClass());
        scheduler = () -> threads.execute(this::drain);
        poller = getRingBuffer().newPoller();
        getRingBuffer().addGatingSequences(poller.getSequence());
    }

    /** Returns where the queue of one of JRaft's classes runs. */
    private static Executor threadsOf(Class<?> owner) {
        if (owner == NodeImpl.class) {
            return RaftThreads.STEPS;
        }
        return owner == FSMCallerImpl.class ? APPLYING.newSeries() : RaftThreads::execute;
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
            scheduler.run();
        }
    }

    /** Sets what runs when events wait. Each run must lead to exactly one {@link #drain}. */
    public void scheduleWith(Runnable next) {
        scheduler = next;
    }

    /** Counts the first waiting events that the visitor accepts, without handling them. A drain must be due. */
    public int peek(int eventsMax, Predicate<? super T> visitor) {
        EventPoller<T> reader = getRingBuffer().newPoller();
        reader.getSequence().set(poller.getSequence().get());
        AtomicInteger accepted = new AtomicInteger();
        poll(
                reader,
                (event, sequence, isLast) -> !stopped && visitor.test(event) && accepted.incrementAndGet() < eventsMax);
        return accepted.get();
    }

    /** Handles the waiting events as one batch. */
    public void drain() {
        drain(Integer.MAX_VALUE);
    }

    /** Handles the first waiting events as one batch, and schedules the others. */
    public void drain(int eventsMax) {
        int seen = signals.get();
        long last = poller.getSequence().get() + eventsMax;
        poll(poller, (event, sequence, isLast) -> {
            handle(event, sequence, isLast || sequence == last);
            return sequence < last;
        });
        boolean wasCutShort =
                poller.getSequence().get() == last && getRingBuffer().getCursor() > last;
        if (wasCutShort || signals.addAndGet(-seen) > 0) {
            scheduler.run();
        }
    }

    private static <T> void poll(EventPoller<T> events, EventPoller.Handler<T> receiver) {
        try {
            events.poll(receiver);
        } catch (Exception failure) {
            throw new IllegalStateException("cannot handle the events of a Raft queue", failure);
        }
    }

    private void handle(T event, long sequence, boolean endsBatch) {
        try {
            if (!stopped) {
                handler.onEvent(event, sequence, endsBatch);
            }
        } catch (Exception | Error failure) {
            onFailure.handleEventException(failure, sequence, event);
        }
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
