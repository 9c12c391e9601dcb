package dev.tepui.storage.model.policy;

import java.util.Arrays;

/**
 * An IP address range in CIDR notation, such as {@code 10.0.0.0/8}. It parses addresses itself, because the model layer
 * must not depend on networking.
 */
public record IpRange(byte[] address, int bits) {
    private static final int IPV4_BYTES = 4;
    private static final int IPV6_BYTES = 16;
    private static final int IPV6_GROUPS = 8;
    /** The prefix of IPv4-mapped IPv6 addresses. */
    private static final byte[] MAPPED = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    public static boolean isAddress(String text) {
        return address(text) != null;
    }

    public static IpRange parse(String text) {
        int slash = text.indexOf('/');
        byte[] address = address(slash < 0 ? text : text.substring(0, slash));
        int bits = address == null ? 0 : address.length * Byte.SIZE;
        if (address != null && slash >= 0) {
            bits = number(text.substring(slash + 1), 10, bits);
        }
        if (address == null || bits < 0) {
            throw new PolicyException("\"" + text + "\" is not an IP address range such as 10.0.0.0/8");
        }
        return new IpRange(address, bits);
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

    /** Returns the bytes of an address, or null if the text is invalid. */
    private static byte[] address(String text) {
        int zone = text.indexOf('%');
        byte[] address = text.indexOf(':') < 0 ? ipv4(text) : ipv6(zone < 0 ? text : text.substring(0, zone));
        boolean isMapped = address != null
                && address.length == IPV6_BYTES
                && Arrays.equals(address, 0, MAPPED.length, MAPPED, 0, MAPPED.length);
        return isMapped ? Arrays.copyOfRange(address, MAPPED.length, IPV6_BYTES) : address;
    }

    private static byte[] ipv4(String text) {
        String[] numbers = text.split("\\.", -1);
        byte[] address = new byte[IPV4_BYTES];
        for (int i = 0; i < IPV4_BYTES; i++) {
            int number = numbers.length == IPV4_BYTES ? number(numbers[i], 10, 255) : -1;
            if (number < 0) {
                return null;
            }
            address[i] = (byte) number;
        }
        return address;
    }

    private static byte[] ipv6(String text) {
        int gap = text.indexOf("::");
        byte[] begin = groups(gap < 0 ? text : text.substring(0, gap));
        byte[] end = gap < 0 ? new byte[0] : groups(text.substring(gap + 2));
        boolean isWhole = begin != null
                && end != null
                && (gap < 0 ? begin.length == IPV6_BYTES : begin.length + end.length < IPV6_BYTES);
        if (!isWhole) {
            return null;
        }
        byte[] address = Arrays.copyOf(begin, IPV6_BYTES);
        System.arraycopy(end, 0, address, IPV6_BYTES - end.length, end.length);
        return address;
    }

    /** Parses groups of 16 bits, of which the last two may be written as IPv4. Returns null if they are invalid. */
    private static byte[] groups(String text) {
        if (text.isEmpty()) {
            return new byte[0];
        }
        String[] groups = text.split(":", -1);
        byte[] last = groups[groups.length - 1].indexOf('.') < 0 ? null : ipv4(groups[groups.length - 1]);
        int count = groups.length - (last == null ? 0 : 1);
        if (groups.length > IPV6_GROUPS) {
            return null;
        }
        byte[] bytes = new byte[2 * count + (last == null ? 0 : IPV4_BYTES)];
        for (int i = 0; i < count; i++) {
            int number = number(groups[i], 16, 0xFFFF);
            if (number < 0) {
                return null;
            }
            bytes[2 * i] = (byte) (number >> Byte.SIZE);
            bytes[2 * i + 1] = (byte) number;
        }
        if (last != null) {
            System.arraycopy(last, 0, bytes, 2 * count, IPV4_BYTES);
        }
        return bytes;
    }

    /** Parses a number of digits only. Returns -1 if it is invalid or greater than {@code max}. */
    private static int number(String text, int radix, int max) {
        if (text.isEmpty() || text.length() > 4) {
            return -1;
        }
        int number = 0;
        for (int i = 0; i < text.length(); i++) {
            int digit = text.charAt(i) < 128 ? Character.digit(text.charAt(i), radix) : -1;
            if (digit < 0) {
                return -1;
            }
            number = number * radix + digit;
        }
        return number <= max ? number : -1;
    }
}
