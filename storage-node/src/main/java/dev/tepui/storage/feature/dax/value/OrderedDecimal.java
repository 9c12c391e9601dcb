package dev.tepui.storage.feature.dax.value;

import dev.tepui.storage.feature.dax.cbor.CborException;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/**
 * The order-preserving encoding of numeric sort keys in DAX: the unsigned byte order equals the numeric order. A number
 * is 0.{@code digits} × 10^{@code exponent}:
 *
 * <pre>
 * C0 + exponent                     one byte, for exponents from -62 to 61
 * FE (81 if it is negative)         and four bytes, for all others: the exponent with its first bit flipped
 * 12 + three digits                 ten bits for each group, the last one padded with zeros
 * 0, 1 or 2                         ten bits: the number of digits in the last group, minus one
 * </pre>
 *
 * The last byte is padded with zero bits. For negative numbers, all bits except this padding are inverted. Zero is the
 * single byte 80. The digits may have trailing zeros, so a number has several encodings.
 */
final class OrderedDecimal {
    private static final int ZERO = 0x80;
    private static final int EXPONENT_ZERO = 0xC0;
    private static final int LARGE = 0xFE;
    private static final int SMALL = 0x81;
    private static final int GROUP_ZERO = 12;
    private static final int GROUP_DIGITS = 3;
    private static final int GROUP_BITS = 10;
    private static final int GROUP_MASK = (1 << GROUP_BITS) - 1;

    /** Far more than a valid number has in any encoding. Parsing time grows with the square of the digit count. */
    private static final int DIGITS_MAX = 300;

    private OrderedDecimal() {}

    /** Decodes a number that occupies all of {@code bytes}. */
    static BigDecimal read(byte[] bytes) {
        if (bytes.length == 1 && (bytes[0] & 0xFF) == ZERO) {
            return BigDecimal.ZERO;
        }
        Reader reader = new Reader(bytes);
        int exponent = reader.exponent();
        String digits = reader.digits();
        BigInteger unscaled = new BigInteger(digits);
        // A number whose scale is out of range is far too small anyway.
        int scale = (int) Math.min(Integer.MAX_VALUE, (long) digits.length() - exponent);
        return new BigDecimal(reader.negative ? unscaled.negate() : unscaled, scale);
    }

    /**
     * Encodes a number that DynamoDB can store. Integers keep their trailing zeros, because clients display numbers as
     * they are encoded.
     */
    static byte[] write(BigDecimal number) {
        if (number.signum() == 0) {
            return new byte[] {(byte) ZERO};
        }
        BigDecimal written = number.scale() < 0 ? number.setScale(0) : number;
        String digits = written.unscaledValue().abs().toString();
        Writer writer = new Writer(number.signum() < 0);
        writer.exponent(digits.length() - written.scale());
        writer.digits(digits);
        return writer.out.toByteArray();
    }

    /** Decodes the bits of every number as if it were positive. */
    private static final class Reader {
        private final ByteBuffer in;
        private final boolean negative;
        private int bits;
        private int held;

        Reader(byte[] bytes) {
            in = ByteBuffer.wrap(bytes);
            negative = bytes.length > 0 && (bytes[0] & 0xFF) < ZERO;
        }

        private int nextByte() {
            if (!in.hasRemaining()) {
                throw new CborException("a number in a key is truncated");
            }
            return (negative ? ~in.get() : in.get()) & 0xFF;
        }

        int exponent() {
            int first = nextByte();
            if (first == LARGE || first == SMALL) {
                int exponent = 0;
                for (int i = 0; i < Integer.BYTES; i++) {
                    exponent = exponent << Byte.SIZE | nextByte();
                }
                return exponent ^ Integer.MIN_VALUE;
            }
            if (first == ZERO || first > LARGE) {
                throw new CborException("a number in a key cannot begin with " + first);
            }
            return first - EXPONENT_ZERO;
        }

        String digits() {
            StringBuilder digits = new StringBuilder();
            int group = nextGroup();
            while (group >= GROUP_ZERO && group < GROUP_ZERO + 1000 && digits.length() < DIGITS_MAX) {
                String text = Integer.toString(group - GROUP_ZERO);
                digits.repeat('0', GROUP_DIGITS - text.length()).append(text);
                group = nextGroup();
            }
            if (digits.isEmpty() || group >= GROUP_DIGITS || in.hasRemaining()) {
                throw new CborException("a number in a key has too many digits or an invalid digit");
            }
            digits.setLength(digits.length() - GROUP_DIGITS + 1 + group);
            return digits.toString();
        }

        private int nextGroup() {
            while (held < GROUP_BITS) {
                bits = bits << Byte.SIZE | nextByte();
                held += Byte.SIZE;
            }
            held -= GROUP_BITS;
            return bits >> held & GROUP_MASK;
        }
    }

    /** Takes the exponent and digits of every number as if it were positive. */
    private static final class Writer {
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();
        /** The XOR mask that inverts the bits of negative numbers. */
        private final int turned;

        private int bits;
        private int held;

        Writer(boolean negative) {
            turned = negative ? -1 : 0;
        }

        /** The numbers that DynamoDB can store have exponents of up to three digits. */
        void exponent(int exponent) {
            int first = EXPONENT_ZERO + exponent;
            if (first > SMALL && first < LARGE) {
                out.write(first ^ turned);
                return;
            }
            out.write((exponent < 0 ? SMALL : LARGE) ^ turned);
            out.writeBytes(ByteBuffer.allocate(Integer.BYTES)
                    .putInt(exponent ^ Integer.MIN_VALUE ^ turned)
                    .array());
        }

        void digits(String digits) {
            int inLast = 0;
            for (int i = 0; i < digits.length(); i += GROUP_DIGITS) {
                inLast = Math.min(GROUP_DIGITS, digits.length() - i);
                String group = digits.substring(i, i + inLast) + "0".repeat(GROUP_DIGITS - inLast);
                group(GROUP_ZERO + Integer.parseInt(group));
            }
            group(inLast - 1);
            if (held > 0) {
                out.write(bits << Byte.SIZE - held);
            }
        }

        private void group(int value) {
            bits = bits << GROUP_BITS | (value ^ turned) & GROUP_MASK;
            held += GROUP_BITS;
            while (held >= Byte.SIZE) {
                held -= Byte.SIZE;
                out.write(bits >> held);
            }
        }
    }
}
