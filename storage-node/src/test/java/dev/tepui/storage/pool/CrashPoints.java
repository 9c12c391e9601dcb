package dev.tepui.storage.pool;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.QuorumRecovery;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.PendingBootstrap;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.memory.MemoryStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Simulates a member crash during a group bootstrap. After the crash point, the member does no more work for the group
 * until the test stops it.
 */
final class CrashPoints {
    /** A crash point just before or just after a bootstrap step. */
    enum Step {
        BEFORE_FLUSH,
        BEFORE_BOOTSTRAP,
        AFTER_BOOTSTRAP,
        BEFORE_START,
        AFTER_START
    }

    private static final class Died extends RuntimeException {
        private static final long serialVersionUID = 1;

        Died() {
            super("died here", null, false, false);
        }
    }

    /** Groups whose replicas have run on this member, and so may have voted. */
    private final Set<Integer> started = ConcurrentHashMap.newKeySet();

    private final Set<Integer> bootstrappedHere = ConcurrentHashMap.newKeySet();
    private boolean dead;
    private Step next;
    private int group;
    private volatile String mistake;

    /** While it is set, reading a key that contains this text fails, as a bug in a transition would. */
    volatile String poison;

    /** Called when the member restarts. */
    synchronized void begin() {
        dead = false;
        next = null;
    }

    /** Discards the member's earlier votes, because it returns under a new identity. */
    void forget() {
        started.clear();
    }

    /** Makes the member crash at this step of a group's bootstrap. */
    synchronized void dieAt(Step step, int bootstrapped) {
        next = step;
        group = bootstrapped;
    }

    synchronized boolean isDead() {
        return dead;
    }

    boolean hasBootstrapped(int bootstrapped) {
        return bootstrappedHere.contains(bootstrapped);
    }

    /** Returns the invariant violation that was observed, or null if there was none. */
    String mistake() {
        return mistake;
    }

    private synchronized void at(Step step, int bootstrapped) {
        dead |= step == next && bootstrapped == group;
        if (dead) {
            throw new Died();
        }
    }

    Store guard(MemoryStore guarded) {
        InvocationHandler handler = (self, method, arguments) -> {
            if (method.getName().equals("flush")
                    && Thread.currentThread().getName().startsWith("membership")
                    && !PendingBootstrap.all(guarded).isEmpty()) {
                at(Step.BEFORE_FLUSH, group);
            }
            String failing = poison;
            if (failing != null
                    && method.getName().equals("get")
                    && new String((byte[]) arguments[1], StandardCharsets.ISO_8859_1).contains(failing)) {
                throw new Died();
            }
            try {
                return method.invoke(guarded, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (Store) Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[] {Store.class}, handler);
    }

    Consensus guard(Consensus guarded) {
        return new GuardedConsensus(guarded);
    }

    private final class GuardedConsensus implements Consensus {
        private final Consensus guarded;

        GuardedConsensus(Consensus guarded) {
            this.guarded = guarded;
        }

        @Override
        public boolean bootstrapReplica(Bootstrap bootstrap) {
            at(Step.BEFORE_BOOTSTRAP, bootstrap.group());
            boolean created = guarded.bootstrapReplica(bootstrap);
            if (created) {
                bootstrappedHere.add(bootstrap.group());
                if (started.contains(bootstrap.group())) {
                    mistake = "group " + bootstrap.group() + " was bootstrapped again after its replica had run";
                }
            }
            at(Step.AFTER_BOOTSTRAP, bootstrap.group());
            return created;
        }

        @Override
        public Replica start(GroupSpec spec) {
            at(Step.BEFORE_START, spec.group());
            started.add(spec.group());
            Replica replica = guarded.start(spec);
            at(Step.AFTER_START, spec.group());
            return replica;
        }

        @Override
        public void stop(int group) {
            guarded.stop(group);
        }

        @Override
        public void forget(int group) {
            guarded.forget(group);
        }

        @Override
        public Set<Integer> lost(Set<Integer> joined) {
            return guarded.lost(joined);
        }

        @Override
        public Optional<Replica> replica(int group) {
            return guarded.replica(group);
        }

        @Override
        public List<Replica> replicas() {
            return guarded.replicas();
        }

        @Override
        public QuorumRecovery recovery() {
            return guarded.recovery();
        }

        @Override
        public Messenger messenger() {
            return guarded.messenger();
        }

        @Override
        public void close() {
            guarded.close();
        }
    }
}
