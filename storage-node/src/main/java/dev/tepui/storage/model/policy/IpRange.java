package dev.tepui.storage.model.policy;

import java.net.InetAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An IP address range in CIDR notation, such as {@code 10.0.0.0/8}. It never resolves a name. */
public record IpRange(byte[] address, int bits) {
    /** The JDK would also accept brackets, and IPv4 addresses of fewer than four numbers. The zone is ignored. */
    private static final Pattern ADDRESS =
            Pattern.compile("(\\d+(?:\\.\\d+){3})|([\\p{XDigit}]*:[\\p{XDigit}:.]*)(?:%.*)?");

    private static final Pattern BITS = Pattern.compile("\\d{1,4}");

    public static boolean isAddress(String text) {
        return address(text) != null;
    }

    public static IpRange parse(String text) {
        int slash = text.indexOf('/');
        byte[] address = address(slash < 0 ? text : text.substring(0, slash));
        int max = address == null ? 0 : address.length * Byte.SIZE;
        String prefix = slash < 0 ? Integer.toString(max) : text.substring(slash + 1);
        if (address == null || !BITS.matcher(prefix).matches() || Integer.parseInt(prefix) > max) {
            throw new PolicyException("\"" + text + "\" is not an IP address range such as 10.0.0.0/8");
        }
        return new IpRange(address, Integer.parseInt(prefix));
    }

    public boolean contains(String text) {
        byte[] other = address(text);
        if (other == null || other.length != address.length) {
            return false;
        }
        for (int bit = 0; bit < bits; bit += Byte.SIZE) {
            int shift = Math.max(0, Byte.SIZE - (bits - bit));
            if ((other[bit / Byte.SIZE] & 0xFF) >> shift != (address[bit / Byte.SIZE] & 0xFF) >> shift) {
                return false;
            }
        }
        return true;
    }

    /** Returns the bytes of an address, or null if the text is invalid. An IPv4-mapped address has four. */
    private static byte[] address(String text) {
        Matcher literal = ADDRESS.matcher(text);
        try {
            return literal.matches()
                    ? InetAddress.ofLiteral(literal.group(literal.group(1) == null ? 2 : 1))
                            .getAddress()
                    : null;
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }
}
