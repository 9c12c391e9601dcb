package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.pool.member.message.MessageKind;
import java.util.List;

/**
 * The wire format of the messages between nodes and the capacity coordinator.
 *
 * <pre>
 * request   35 · address of the node · count varint · uses
 * use       number varint · kind 1 · units 1 · units per second varint · taken 8 · rejected 8 · most 8
 * response  count varint · (part 8 · left 8) …, in the order of the uses
 * </pre>
 */
final class CapacityMessage {
    private static final int USE_BYTES = 40;
    private static final int RESPONSE_BYTES = 16;

    private static final CodeTable<BudgetId.Kind> BUDGET_KINDS =
            CodeTable.of(BudgetId.Kind.class, constant -> switch (constant) {
                case OWN -> 0;
                case TABLE_QUOTA -> 1;
                case POOL_QUOTA -> 2;
                case TENANT_QUOTA -> 3;
            });

    private static final CodeTable<Units> UNITS = CodeTable.of(Units.class, constant -> switch (constant) {
        case READ -> 0;
        case WRITE -> 1;
    });

    private CapacityMessage() {}

    /**
     * One node's usage of one budget.
     *
     * @param perSecond the refill rate in units per second, as known to this node
     * @param taken the units consumed since the last report
     * @param rejected the units that requests throttled since the last report would have consumed
     * @param most an upper bound on the units in the budget, with {@code taken} already subtracted
     */
    record Use(BudgetId budget, long perSecond, double taken, double rejected, double most) {
        private void put(BinaryWriter out) {
            out.putVarint(budget.number())
                    .putCode(BUDGET_KINDS, budget.kind())
                    .putCode(UNITS, budget.units())
                    .putVarint(perSecond);
            CapacityMessage.put(out, taken);
            CapacityMessage.put(out, rejected);
            CapacityMessage.put(out, most);
        }

        private static Use get(BinaryReader in) {
            BudgetId budget = new BudgetId(in.getVarint(), in.getCode(BUDGET_KINDS), in.getCode(UNITS));
            return new Use(budget, in.getVarint(), getNumber(in), getNumber(in), getNumber(in));
        }
    }

    /** One node's report of its usage of any number of budgets. */
    record UsageReport(String node, List<Use> uses) {
        byte[] encode() {
            BinaryWriter out = new BinaryWriter(64 + uses.size() * USE_BYTES);
            out.putByte(MessageKind.CAPACITY_USAGE.code()).putString(node).putList(uses, use -> use.put(out));
            return out.toByteArray();
        }

        /** Ignores trailing bytes, which later versions may add. */
        static UsageReport decode(byte[] message) {
            BinaryReader in = new BinaryReader(message, 1);
            return new UsageReport(in.getString(), in.getList(Use::get));
        }
    }

    /**
     * The coordinator's response for one budget.
     *
     * @param part this node's share of the budget, at most 1
     * @param left the units left in the whole budget
     */
    record Response(double part, double left) {
        static byte[] encode(List<Response> responses) {
            BinaryWriter out = new BinaryWriter(8 + responses.size() * RESPONSE_BYTES);
            out.putVarint(responses.size());
            for (Response response : responses) {
                put(out, response.part);
                put(out, response.left);
            }
            return out.toByteArray();
        }

        static List<Response> decode(byte[] message) {
            return new BinaryReader(message).getList(in -> new Response(getNumber(in), getNumber(in)));
        }
    }

    private static void put(BinaryWriter out, double number) {
        out.putLong(Double.doubleToLongBits(number));
    }

    /** NaN or infinity would corrupt every sum. */
    private static double getNumber(BinaryReader in) {
        double number = Double.longBitsToDouble(in.getLong());
        if (!Double.isFinite(number)) {
            throw new EncodingException("not a number: " + number);
        }
        return number;
    }
}
