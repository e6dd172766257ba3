package bandera.internal.evaluation;

import bandera.internal.base.Text;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A range of IP addresses. InetAddress would accept other forms, and look up host names. */
record Network(byte[] base, int bits) {
    private static final int LENGTH_MAX = 45;
    private static final byte[] MAPPED = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    /** Returns null for a value that is no network. */
    static Network of(Object value) {
        String[] parts = Text.or(Values.text(value, false), "").split("/", 2);
        byte[] base = address(parts[0]);
        if (base == null) {
            return null;
        }
        int prefix = base.length == 4 && parts[0].contains(":") ? MAPPED.length * 8 : 0;
        int bits = parts.length == 1 ? base.length * 8 : number(parts[1], 10, 3) - prefix;
        return bits >= 0 && bits <= base.length * 8 ? new Network(base, bits) : null;
    }

    /** Returns 4 or 16 bytes, or null. */
    static byte[] address(Object value) {
        if (!(value instanceof String text) || text.length() > LENGTH_MAX) {
            return null;
        } else if (!text.contains(":")) {
            return octets(text);
        }
        int gap = text.indexOf("::");
        byte[] head = groups(gap < 0 ? "" : text.substring(0, gap), false);
        byte[] tail = groups(gap < 0 ? text : text.substring(gap + 2), true);
        if (head == null || tail == null || (gap < 0 ? tail.length != 16 : head.length + tail.length >= 16)) {
            return null;
        }
        byte[] bytes = ByteBuffer.allocate(16).put(head).put(16 - tail.length, tail).array();
        return Arrays.mismatch(bytes, MAPPED) == MAPPED.length ? Arrays.copyOfRange(bytes, MAPPED.length, 16) : bytes;
    }

    boolean contains(byte[] address) {
        int i = Arrays.mismatch(base, address);
        return address.length == base.length
                && (i < 0 || i * 8 + Integer.numberOfLeadingZeros((base[i] ^ address[i]) << 24) >= bits);
    }

    private static byte[] octets(String text) {
        String[] parts = text.split("\\.", -1);
        byte[] bytes = new byte[parts.length];
        for (int i = 0; i < parts.length; i++) {
            int octet = number(parts[i], 10, parts[i].startsWith("0") ? 1 : 3);
            if (octet < 0 || octet > 255) {
                return null;
            }
            bytes[i] = (byte) octet;
        }
        return bytes.length == 4 ? bytes : null;
    }

    private static byte[] groups(String text, boolean endsAddress) {
        String[] parts = text.isEmpty() ? new String[0] : text.split(":", -1);
        ByteBuffer bytes = ByteBuffer.allocate(2 * parts.length + 2);
        for (int i = 0; i < parts.length; i++) {
            int group = number(parts[i], 16, 4);
            if (group < 0) {
                byte[] octets = endsAddress && i == parts.length - 1 ? octets(parts[i]) : null;
                return octets == null ? null : bytes.put(octets).array();
            }
            bytes.putShort((short) group);
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    private static int number(String digits, int radix, int lengthMax) {
        for (int i = 0; i < digits.length(); i++) {
            if (i == lengthMax || digits.charAt(i) > 'z' || Character.digit(digits.charAt(i), radix) < 0) {
                return -1;
            }
        }
        return digits.isEmpty() ? -1 : Integer.parseInt(digits, radix);
    }
}
