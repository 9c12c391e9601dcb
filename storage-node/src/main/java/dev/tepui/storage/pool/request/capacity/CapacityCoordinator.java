package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.pool.request.capacity.CapacityMessage.Response;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.UsageReport;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.Use;
import dev.tepui.storage.pool.request.capacity.Consumption.Minute;
import dev.tepui.storage.task.TokenBucket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Maintains the pool-wide token bucket of every capacity budget from the usage that nodes report. It runs on the
 * catalogue leader. It counts actual consumption, not what nodes might consume, so a table never gets more than its
 * refill rate, whatever the nodes' shares are.
 *
 * <p>A new coordinator has no state and assumes that all budgets are full. Every node remembers an upper bound on each
 * budget, and the lowest bound restores what the previous coordinator knew. Thread-safe.
 */
final class CapacityCoordinator {
    /** The minimum share, so that a node with almost no demand can start to serve requests. */
    private static final double SHARE_MIN = 0.05;

    /** Allowance for delayed messages, so that the refill during the delay is not lost. */
    private static final double LATE_SECONDS = 0.1;

    private static final long MINUTE_MILLIS = 60_000;

    /** After this time a budget is full whatever its debt was, and a later query has not missed most of the load. */
    private static final int FORGET_MINUTES = 2 * TokenBucket.BURST_SECONDS / 60;

    private final long beganMillis;
    private final Map<BudgetId, Account> accounts = new HashMap<>();
    private long minute;

    CapacityCoordinator(long nowMillis) {
        beganMillis = nowMillis;
    }

    /** Returns one response for each reported use. */
    synchronized List<Response> respond(UsageReport question, long nowMillis) {
        advanceTo(nowMillis);
        List<Response> responses = new ArrayList<>(question.uses().size());
        for (Use use : question.uses()) {
            Account account = account(use.budget(), nowMillis);
            account.minutes.add(minute, use.taken(), use.rejected());
            responses.add(new Response(account.part(question.node(), use, nowMillis), account.left(use, nowMillis)));
        }
        return responses;
    }

    /** See {@link Consumption#lastMinutes}. */
    synchronized List<Minute> lastMinutes(BudgetId id, long nowMillis) {
        advanceTo(nowMillis);
        Account account = account(id, nowMillis);
        return account.minutes.before(minute, (int) Math.min(minute - account.firstMinute, Consumption.MINUTES));
    }

    /** A new account has no history, because consumption is not counted before a limit exists. */
    private Account account(BudgetId id, long nowMillis) {
        Account account = accounts.computeIfAbsent(id, none -> new Account(minute, nowMillis));
        account.usedMinute = minute;
        return account;
    }

    /**
     * Advances the count of whole minutes since this coordinator started, and removes accounts that are no longer used.
     */
    private void advanceTo(long nowMillis) {
        long now = Math.max(minute, (nowMillis - beganMillis) / MINUTE_MILLIS);
        if (now > minute) {
            minute = now;
            accounts.values().removeIf(account -> account.usedMinute + FORGET_MINUTES < now);
        }
    }

    private static final class Account {
        /** Starts full, whatever the refill rate is. */
        private final TokenBucket budget;

        private final long firstMinute;
        private final UsageWindow minutes = new UsageWindow();
        private final Map<String, DecayingSum> demandByNode = new HashMap<>();
        private DecayingSum totalDemand = new DecayingSum(0, 0);
        private long usedMinute;

        Account(long firstMinute, long nowMillis) {
            this.firstMinute = firstMinute;
            budget = TokenBucket.ofCapacity(Double.POSITIVE_INFINITY, nowMillis);
        }

        private double left(Use use, long nowMillis) {
            budget.take(use.taken(), use.perSecond(), nowMillis);
            budget.limitTo(use.most() + use.perSecond() * LATE_SECONDS);
            return budget.left(use.perSecond(), nowMillis);
        }

        private double part(String node, Use use, long nowMillis) {
            double units = use.taken() + use.rejected();
            DecayingSum own = demandByNode
                    .getOrDefault(node, new DecayingSum(0, nowMillis))
                    .plus(units, nowMillis);
            demandByNode.put(node, own);
            totalDemand = totalDemand.plus(units, nowMillis);
            return totalDemand.units() > 0 ? Math.clamp(own.units() / totalDemand.units(), SHARE_MIN, 1) : 1;
        }
    }

    /** An exponentially decaying sum: about a third of a value remains after one second. */
    private record DecayingSum(double units, long atMillis) {
        DecayingSum plus(double more, long nowMillis) {
            return new DecayingSum(units * Math.exp((atMillis - nowMillis) / 1_000.0) + more, nowMillis);
        }
    }
}
