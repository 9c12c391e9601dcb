package dev.tepui.storage.simulation.kernel;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs all processes of a simulation on the calling thread, in the order of simulated time. One seed decides all. */
public final class EventLoop {
    /** The epoch time at which every simulation begins. */
    public static final long START_EPOCH_MILLIS = 1_800_000_000_000L;

    /** The events of one simulated second. Tasks that schedule each other without a delay reach it. */
    private static final long EVENTS_MAX = 5_000_000;

    private static final long SETTLING_MICROS = 4_000_000;

    private record Event(long dueMicros, long order, SimulatedProcess owner, Runnable work)
            implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return dueMicros == other.dueMicros
                    ? Long.compare(order, other.order)
                    : Long.compare(dueMicros, other.dueMicros);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Thread home = Thread.currentThread();
    private final Random random;
    private final Trace trace = new Trace();
    private final Map<Situation, Integer> situations = new EnumMap<>(Situation.class);
    private final FaultPoints faultPoints = new FaultPoints(this);
    private final SimulatedProcess main;
    private SimulatedProcess current;
    private long nowMicros;
    private long scheduled;
    private long scheduledBeforeSecond;
    private long digest;
    private volatile Throwable failure;

    public EventLoop(long seed) {
        // The first numbers of a Random are similar for consecutive seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
        main = new SimulatedProcess(this, "test", () -> 0);
        current = main;
    }

    /** Runs a task as a thread of {@link #main} until it ends or any process fails. Returns the failure. */
    public Optional<Throwable> run(Runnable task) {
        LogCapture.during(this, () -> {
            CompletableFuture<Void> end = main.spawn("main", task);
            while (failure == null && !end.isDone()) {
                runNextEvent();
            }
        });
        return Optional.ofNullable(failure);
    }

    private void runNextEvent() {
        Event event = events.poll();
        if (event == null || scheduled - scheduledBeforeSecond > EVENTS_MAX) {
            fail(new AssertionError(event == null ? "all threads are blocked" : "one second has too many events"));
            return;
        }
        if (event.dueMicros() / 1_000_000 > nowMicros / 1_000_000) {
            scheduledBeforeSecond = scheduled;
        }
        nowMicros = Math.max(nowMicros, event.dueMicros());
        current = event.owner();
        digest = 31 * (31 * digest + nowMicros) + current.name().hashCode();
        try {
            current.deliver(event.work());
        } catch (RuntimeException | AssertionError thrown) {
            fail(thrown);
        }
    }

    void schedule(SimulatedProcess owner, Runnable work, long delayMicros) {
        Thread caller = Thread.currentThread();
        if (caller == home || caller.isVirtual() && LogCapture.isInside(this)) {
            events.add(new Event(nowMicros + Math.max(0, delayMicros), scheduled++, owner, work));
        } else {
            failure = new AssertionError("a real thread has entered the simulation: " + caller.getName());
        }
    }

    /** Ends the run. Only the first failure counts. */
    public void fail(Throwable cause) {
        if (failure == null) {
            note("FAILED: " + cause);
            failure = cause;
        }
    }

    /**
     * Lets time pass without any event, as if all processes were suspended. Long timers that expire meanwhile run a few
     * seconds late, so that rare tasks find leaders again.
     */
    public void leap(Duration duration) {
        long soon = nowMicros + SETTLING_MICROS;
        nowMicros += TimeUnit.MICROSECONDS.convert(duration);
        List<Event> late = events.stream()
                .filter(event -> event.dueMicros() > soon && event.dueMicros() < nowMicros)
                .sorted()
                .toList();
        events.removeAll(Set.copyOf(late));
        late.forEach(event -> schedule(event.owner(), event.work(), SETTLING_MICROS));
    }

    /** Blocks the calling simulated thread. An interrupt does not end the wait. */
    public void pause(long millis) {
        if (!Thread.currentThread().isVirtual()) {
            throw new AssertionError("a timer or an event loop is about to block");
        }
        current.after(millis).join();
    }

    /** Adds a line to the trace. */
    public void note(String text) {
        note(() -> text);
    }

    /** Adds a line that is formatted only if the trace is read. */
    public void note(Supplier<String> text) {
        trace.add(nowMicros, current.name(), text);
    }

    /** Counts a rare situation. */
    public void reach(Situation situation) {
        situations.merge(situation, 1, Integer::sum);
    }

    /** Returns true with a probability. */
    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** Returns a random element. */
    public <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns the process of the workload and the faults, which never fails. */
    public SimulatedProcess main() {
        return main;
    }

    /** Returns a hash of the time and the process of every event so far. */
    public long digest() {
        return digest;
    }

    /** Returns the process whose task or thread is running. */
    public SimulatedProcess current() {
        return current;
    }

    public long nowMicros() {
        return nowMicros;
    }

    public Random random() {
        return random;
    }

    public FaultPoints faultPoints() {
        return faultPoints;
    }

    public Trace trace() {
        return trace;
    }

    public Map<Situation, Integer> situations() {
        return situations;
    }
}
