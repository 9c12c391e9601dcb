package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.task.Timing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.IntFunction;

/**
 * Decides which of a member's requests run now, which wait and which are rejected. Each {@link Gate} has a
 * {@link Window} of work in flight and a {@link FairQueue} in front of it. The delay of light tables at any gate
 * shrinks all windows in use, because the gates share CPUs and disks. The delay of any request shrinks the
 * {@link BackgroundBudget}. Thread-safe and non-blocking. See docs/decisions/latency.md.
 */
public final class Admission {
    /** A request waits at a gate for at most this long, which is half the timeout of a forwarded request. */
    public static final long WAIT_MAX_MILLIS = 1_000;

    static final long INTERVAL_MILLIS = 100;
    static final long ROUNDS_PER_INTERVAL = INTERVAL_MILLIS / Pace.ROUND_MILLIS;
    static final long WAIT_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(WAIT_MAX_MILLIS);

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS);
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(Pace.ROUND_MILLIS);

    /**
     * The state of a gate, for metrics.
     *
     * @param limit the cost that may be in flight
     * @param waits the time for which each request has waited
     */
    public record GateState(Gate gate, long limit, int waiting, LatencyHistogram waits) {}

    private static final class State {
        private final FairQueue queue = new FairQueue();
        private final Window window;
        private final Pace pace;
        private final Delays delays;
        private final LatencyHistogram waits = new LatencyHistogram();

        /** The tickets whose callers have not been notified yet. */
        private final Deque<Ticket> decided = new ArrayDeque<>();

        private boolean isNotifying;

        State(Gate gate, int cpus) {
            window = new Window(gate, cpus);
            pace = new Pace(gate);
            delays = new Delays(gate);
        }

        boolean hasRoom() {
            // The pace holds up only the heaviest tables. A light table that has had to wait would never catch up.
            return window.hasRoom() && (pace.hasRoom() || queue.hasUnpacedRequests());
        }
    }

    private final Timing timing;
    private final DoubleSupplier cpuLoad;
    private final IntFunction<Account> accounts;
    private final BackgroundBudget budget;
    private final Map<Gate, State> gates = new EnumMap<>(Gate.class);
    private final TableUsage usage = new TableUsage();
    private final long originNanos;
    private long round;
    private boolean hasTimer;

    // Written by the timer.
    private volatile long sampledNanos;
    private volatile boolean isLoadHigh;

    private volatile boolean hasLightTables;
    private long rejected;

    /** Creates the admission of a member. {@code cpuLoad} returns the busy share of its CPUs since the last call. */
    public Admission(Timing timing, int cpus, DoubleSupplier cpuLoad, IntFunction<Account> accounts) {
        this.accounts = accounts;
        this.timing = timing;
        this.cpuLoad = cpuLoad;
        this.budget = new BackgroundBudget(timing, cpus);
        this.originNanos = timing.nowNanos();
        this.sampledNanos = originNanos;
        for (Gate gate : Gate.values()) {
            gates.put(gate, new State(gate, cpus));
        }
    }

    /** The share of this member that background work may use. */
    public BackgroundBudget budget() {
        return budget;
    }

    /**
     * Completes with the request's ticket once it is admitted or rejected, usually at once. Otherwise it completes on
     * the thread of another request or of the timer, where dependent stages must do little work. Never fails.
     */
    public CompletableFuture<Ticket> enter(Gate gate, Demand demand) {
        long now = timing.nowNanos();
        State state = gates.get(gate);
        Ticket ticket = new Ticket(this, gate, demand, accounts.apply(demand.table()), now);
        boolean isAdmitted;
        boolean needsTimer = false;
        synchronized (this) {
            advance(now);
            usage.charge(ticket, state.queue.hasRequestsOf(demand.table()), state.queue.hasRequestsOf(ticket.account));
            ticket.overtakes = ticket.isLight && state.window.hasRoomToOvertake();
            isAdmitted = ticket.overtakes || state.queue.isEmpty() && state.hasRoom();
            if (isAdmitted) {
                admit(state, ticket, now);
            } else {
                state.queue.add(ticket, evicted -> reject(state, evicted, now));
                admitWaiting(state, now);
                needsTimer = !hasTimer;
                hasTimer = true;
            }
        }
        if (isAdmitted) {
            ticket.decided.complete(ticket);
        } else {
            if (needsTimer) {
                startTimer();
            }
            notifyCallers(state);
        }
        return ticket.decided;
    }

    void release(Ticket ticket, boolean isAbandoned) {
        long now = timing.nowNanos();
        State state = gates.get(ticket.gate);
        synchronized (this) {
            advance(now);
            state.window.remove(ticket, now);
            if (isAbandoned) {
                state.queue.serveNewestFirst(ticket.demand.table(), now + WAIT_MAX_NANOS);
            } else if (ticket.servedBytes >= 0) {
                usage.correct(ticket);
                if (showsDelay(ticket)) {
                    state.delays.record(now - ticket.admittedNanos, ticket.isLight);
                }
            }
            admitWaiting(state, now);
            if (state.decided.isEmpty()) {
                return;
            }
        }
        notifyCallers(state);
    }

    /** Background work also reads ranges through the readers, and must not count as a client. */
    private static boolean showsDelay(Ticket ticket) {
        return ticket.cost <= Costs.SMALL && (ticket.gate != Gate.READERS || ticket.demand.kind() == Demand.Kind.GET);
    }

    /** Returns the number of requests that were rejected because this member lacked capacity. */
    public synchronized long rejected() {
        return rejected;
    }

    /** Returns the state of each gate. */
    public synchronized List<GateState> states() {
        List<GateState> states = new ArrayList<>();
        gates.forEach((gate, state) ->
                states.add(new GateState(gate, state.window.limit(), state.queue.size(), state.waits)));
        return states;
    }

    /** The timer runs at the start of each round while requests wait. */
    private void startTimer() {
        long sinceRoundNanos = Math.floorMod(timing.nowNanos() - originNanos, ROUND_NANOS);
        timing.schedule(this::onTimer, Pace.ROUND_MILLIS - TimeUnit.NANOSECONDS.toMillis(sinceRoundNanos));
    }

    private void onTimer() {
        long now = timing.nowNanos();
        if (now - sampledNanos >= INTERVAL_NANOS) {
            sampledNanos = now;
            isLoadHigh = hasLightTables && cpuLoad.getAsDouble() > Pace.CPU_LOAD_MAX;
        }
        boolean needsTimer;
        synchronized (this) {
            advance(now);
            for (State state : gates.values()) {
                admitWaiting(state, now);
                state.queue.expire(now, expired -> reject(state, expired, now));
            }
            hasTimer = hasWaitingRequests();
            needsTimer = hasTimer;
        }
        if (needsTimer) {
            startTimer();
        }
        gates.values().forEach(this::notifyCallers);
    }

    private boolean hasWaitingRequests() {
        return gates.values().stream().anyMatch(state -> !state.queue.isEmpty());
    }

    private void admitWaiting(State state, long now) {
        while (!state.queue.isEmpty() && state.hasRoom()) {
            Ticket ticket = state.queue.poll(now);
            admit(state, ticket, now);
            state.decided.add(ticket);
        }
    }

    private void admit(State state, Ticket ticket, long now) {
        ticket.admittedNanos = now;
        state.window.add(ticket);
        if (!ticket.overtakes) {
            state.pace.add(ticket);
        }
        state.waits.record(Math.max(0, now - ticket.arrivedNanos));
        if (ticket.gate != Gate.READERS) {
            budget.recordRequest(now, ticket.cost);
        }
    }

    private void reject(State state, Ticket ticket, long now) {
        rejected += ticket.rejection.showsLackOfCapacity() ? 1 : 0;
        state.waits.record(Math.max(0, now - ticket.arrivedNanos));
        state.decided.add(ticket);
    }

    /** Ends the round and the interval if they are over. No timer does this, so an idle member does nothing. */
    private void advance(long now) {
        long rounds = (now - originNanos) / ROUND_NANOS - round;
        if (rounds <= 0) {
            return;
        }
        long intervals = (round + rounds) / ROUNDS_PER_INTERVAL - round / ROUNDS_PER_INTERVAL;
        round += rounds;
        if (intervals > 0) {
            adapt(intervals);
        }
        gates.values().forEach(state -> state.pace.startRound(rounds));
    }

    private void adapt(long elapsed) {
        // The timer samples the load only while requests wait.
        boolean areCpusBusy = hasTimer && isLoadHigh;
        boolean wasCalm =
                !areCpusBusy && !budget.wasBusy() && gates.values().stream().noneMatch(state -> state.window.wasBusy());
        Delays.Summary delays = Delays.Summary.NONE;
        for (State state : gates.values()) {
            delays = delays.and(state.delays.advance(wasCalm));
        }
        for (State state : gates.values()) {
            boolean hadSmallestWindow = state.window.isSmallest();
            state.window.advance(elapsed, delays.lightDelay(), state.pace.windowMin());
            state.pace.advance(elapsed, delays, areCpusBusy, hadSmallestWindow);
        }
        gates.get(Gate.PROPOSALS).pace.limitTo(budget.clientWriteCpus());
        hasLightTables = delays.light() > 0;
        usage.advance(elapsed);
        budget.advance(elapsed, delays, hasWaitingRequests());
    }

    /** Runs outside the lock, and in one thread at a time, because a caller may release its ticket at once. */
    private void notifyCallers(State state) {
        Ticket ticket = nextDecided(state, false);
        while (ticket != null) {
            ticket.decided.complete(ticket);
            ticket = nextDecided(state, true);
        }
    }

    private synchronized Ticket nextDecided(State state, boolean isNotifier) {
        if (state.isNotifying && !isNotifier) {
            return null;
        }
        Ticket ticket = state.decided.poll();
        state.isNotifying = ticket != null;
        return ticket;
    }
}
