package bandera.internal.evaluation;

import static java.nio.charset.StandardCharsets.UTF_8;

import bandera.internal.base.Text;
import bandera.internal.json.Document;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Gives each unit a bucket. */
record Hashing(String algorithm, byte[] prefix, byte[] suffix, int seed, long positions) {
    static final int BUCKETS = 100_000;
    static final int NO_BUCKET = -1;

    private static final byte[] NOTHING = {};

    static Hashing of(Document d) {
        return new Hashing(d.text("algorithm").intern(), d.text("prefix").getBytes(UTF_8),
                d.text("suffix").getBytes(UTF_8), (int) d.integer("seed"),
                d.number("positions") == 0 ? BUCKETS : (long) d.number("positions"));
    }

    /** Uses Bandera's own hashing with a prefix, unless the document has another. */
    static Hashing of(Document d, String prefix) {
        return d.members().isEmpty() ? new Hashing("murmur3", prefix.getBytes(UTF_8), NOTHING, 0, BUCKETS) : of(d);
    }

    static int buckets(double percent) {
        return (int) Math.round(Math.max(0, Math.min(percent, 100)) * 1_000);
    }

    int bucket(String unit) {
        if (unit == null || positions < 1 || positions > BUCKETS) {
            return NO_BUCKET;
        }
        long position = position(join(prefix, unit.getBytes(UTF_8), suffix));
        return (int) (positions == BUCKETS || position == NO_BUCKET ? position : position * BUCKETS / positions);
    }

    private long position(byte[] text) {
        return switch (algorithm) {
            case "murmur3" -> scale(text);
            case "murmur3_modulo" -> Integer.toUnsignedLong(murmur3(text)) % positions;
            case "murmur3_signed" ->
                Math.min(Math.abs((long) murmur3(text)) * positions / Integer.MAX_VALUE, positions - 1);
            case "murmur3_cbor" -> scale(cbor(text));
            case "murmur3_cbor_pair" -> scale(join(new byte[] {(byte) 0x82},
                    cbor(prefix), cbor(Arrays.copyOfRange(text, prefix.length, text.length))));
            case "sha1" ->
                Math.multiplyHigh(ByteBuffer.wrap(Text.digest("SHA-1", text)).getLong() >>> 4, positions << 4);
            case "fnv1a" -> fnv1a(new String(text, UTF_8)) % positions;
            case "fnv1a_twice" -> fnv1a(Long.toString(fnv1a(new String(text, UTF_8)))) % positions;
            default -> NO_BUCKET;
        };
    }

    private long scale(byte[] data) {
        return Integer.toUnsignedLong(murmur3(data)) * positions >>> 32;
    }

    private int murmur3(byte[] data) {
        int hash = seed;
        int blocksEnd = data.length & ~3;
        for (int i = 0; i < blocksEnd; i += 4) {
            int block = data[i] & 0xFF | (data[i + 1] & 0xFF) << 8 | (data[i + 2] & 0xFF) << 16 | data[i + 3] << 24;
            hash = Integer.rotateLeft(hash ^ scramble(block), 13) * 5 + 0xE6546B64;
        }
        int tail = 0;
        for (int i = data.length - 1; i >= blocksEnd; i--) {
            tail = tail << 8 | data[i] & 0xFF;
        }
        hash ^= scramble(tail) ^ data.length;
        hash = (hash ^ hash >>> 16) * 0x85EBCA6B;
        hash = (hash ^ hash >>> 13) * 0xC2B2AE35;
        return hash ^ hash >>> 16;
    }

    private static int scramble(int block) {
        return Integer.rotateLeft(block * 0xCC9E2D51, 15) * 0x1B873593;
    }

    private static long fnv1a(String text) {
        int hash = 0x811C9DC5;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 16_777_619;
        }
        return Integer.toUnsignedLong(hash);
    }

    private static byte[] cbor(byte[] text) {
        ByteBuffer out = ByteBuffer.allocate(text.length + 5);
        if (text.length < 24) {
            out.put((byte) (0x60 + text.length));
        } else if (text.length <= 0xFF) {
            out.put((byte) 0x78).put((byte) text.length);
        } else if (text.length <= 0xFFFF) {
            out.put((byte) 0x79).putShort((short) text.length);
        } else {
            out.put((byte) 0x7A).putInt(text.length);
        }
        return Arrays.copyOf(out.put(text).array(), out.position());
    }

    private static byte[] join(byte[] first, byte[] second, byte[] third) {
        byte[] all = Arrays.copyOf(first, first.length + second.length + third.length);
        System.arraycopy(second, 0, all, first.length, second.length);
        System.arraycopy(third, 0, all, all.length - third.length, third.length);
        return all;
    }
}
