package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;

/** A member with one CPU behind a gate. It executes admitted requests in order, and each takes its true cost. */
final class SimulatedMember {
    /** The latency of a request apart from the CPU, as of a network or a disk. */
    private static final long BASE_MILLIS = 2;

    /** The requests of one application. */
    final class Client {
        private final IntFunction<Demand> demands;
        private final List<Long> latencies = new ArrayList<>();
        private final Map<Rejection, Integer> rejections = new EnumMap<>(Rejection.class);
        private long servedCost;
        private long timeoutMillis = Long.MAX_VALUE;
        private Gate gate = SimulatedMember.this.gate;
        private long readBytes;
        private long baseMillis = BASE_MILLIS;
        private int sent;
        private boolean isStopped;

        private Client(IntFunction<Demand> demands) {
            this.demands = demands;
        }

        /** Sends the next request on each connection as soon as the last has ended, even if it was rejected. */
        Client closedLoop(int connections) {
            for (int i = 0; i < connections; i++) {
                time.schedule(this::sendForever, random.nextInt(10));
            }
            return this;
        }

        private void sendForever() {
            if (!isStopped) {
                send(() -> time.schedule(this::sendForever, 1));
            }
        }

        /** Sends requests at random times, whether or not earlier ones have ended. */
        Client openLoop(double perSecond) {
            time.schedule(
                    () -> {
                        int count = (int) (perSecond / 1_000 + random.nextDouble());
                        for (int i = 0; i < count; i++) {
                            send(() -> {});
                        }
                        if (!isStopped) {
                            openLoop(perSecond);
                        }
                    },
                    1);
            return this;
        }

        /** Disconnects after this time, and ignores later responses. */
        Client withTimeout(long millis) {
            timeoutMillis = millis;
            return this;
        }

        /** Makes the true cost that of reading this many bytes, whatever the estimate is. */
        Client reading(long bytes) {
            readBytes = bytes;
            return this;
        }

        /** Sends the requests through another gate than the member's. */
        Client through(Gate other) {
            gate = other;
            return this;
        }

        /** Sets the latency apart from the CPU. */
        Client withLatency(long millis) {
            baseMillis = millis;
            return this;
        }

        private void send(Runnable next) {
            long sentMillis = time.nowMillis();
            Demand demand = demands.apply(sent++);
            admission.enter(gate, demand).thenAccept(ticket -> {
                if (ticket.rejection() != null) {
                    rejections.merge(ticket.rejection(), 1, Integer::sum);
                    next.run();
                } else if (time.nowMillis() - sentMillis > timeoutMillis) {
                    ticket.abandon();
                    next.run();
                } else {
                    execute(ticket, sentMillis, next);
                }
            });
        }

        private void execute(Ticket ticket, long sentMillis, Runnable next) {
            long cost = readBytes > 0 ? Costs.ofRead(1, readBytes) : ticket.demand.cost();
            occupy(slowdown * cost);
            Runnable end = () -> {
                long latency = time.nowMillis() - sentMillis;
                if (latency <= timeoutMillis) {
                    latencies.add(latency);
                    servedCost += cost;
                }
                ticket.recordSuccess(readBytes);
                ticket.release();
                next.run();
            };
            time.schedule(end, busyUntilMicros / 1_000 - time.nowMillis() + baseMillis);
        }

        void stop() {
            isStopped = true;
        }

        /** The share of the CPU that served this client during the last measurement. */
        double share() {
            return slowdown * servedCost / (1_000.0 * measuredMillis);
        }

        long p99Millis() {
            return percentileMillis(99);
        }

        long percentileMillis(int percent) {
            return latencies.stream().sorted().toList().get(latencies.size() * percent / 100);
        }

        Map<Rejection, Integer> rejections() {
            return rejections;
        }
    }

    final VirtualTime time = new VirtualTime();
    final Admission admission = new Admission(time, 1, this::cpuLoad, SimulatedMember::accountOf);

    private final Gate gate;
    private long sampledMillis;
    private long sampledMicros;
    private final Random random;
    private final List<Client> clients = new ArrayList<>();

    /** How many times its estimate a request takes. */
    private int slowdown = 1;

    private long busyUntilMicros;
    private long workMicros;
    private long measuredMillis;

    SimulatedMember(Gate gate, long seed) {
        this.gate = gate;
        this.random = new Random(seed);
    }

    void slowDown(int factor) {
        slowdown = factor;
    }

    /** Queues work for the CPU. */
    void occupy(long micros) {
        busyUntilMicros = Math.max(busyUntilMicros, 1_000 * time.nowMillis()) + micros;
        workMicros += micros;
    }

    /** Adds a client that reads random keys of a table. */
    Client reader(int table) {
        return client(n -> Demand.ofGet(new ItemKey(table, random.nextInt(1 << 16), null), 1));
    }

    /** Adds a client whose n-th request has the given demand. */
    Client client(IntFunction<Demand> demands) {
        clients.add(new Client(demands));
        return clients.getLast();
    }

    /** Adds a client that writes random keys of a table. */
    Client writer(int table, int itemsPerRequest) {
        return client(n -> write(table, random.nextInt(1 << 16), itemsPerRequest));
    }

    static Demand write(int table, int hash, int items) {
        return Demand.ofWrite(new ItemKey(table, hash, null), items, items * 1_000);
    }

    /** Lets the admission adapt for a time, and then measures all clients. */
    void measure(long afterMillis, long millis) {
        time.pass(afterMillis);
        for (Client client : clients) {
            client.latencies.clear();
            client.rejections.clear();
            client.servedCost = 0;
        }
        measuredMillis = millis;
        time.pass(millis);
    }

    Admission.GateState state() {
        return admission.states().get(gate.ordinal());
    }

    /** Returns the load of the simulated CPU since the last call. */
    private double cpuLoad() {
        long now = time.nowMillis();
        long doneMicros = workMicros - Math.max(0, busyUntilMicros - 1_000 * now);
        double load = (doneMicros - sampledMicros) / (1_000.0 * (now - sampledMillis));
        sampledMillis = now;
        sampledMicros = doneMicros;
        return load;
    }

    /** Each thousand of table numbers belongs to one account; the first is the owner's. */
    private static Account accountOf(int table) {
        return table < 1_000 ? Account.OWNER : new Account(Long.toString(100_000_000_000L + table / 1_000));
    }
}
