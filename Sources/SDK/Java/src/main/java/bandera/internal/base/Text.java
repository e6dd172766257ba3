package bandera.internal.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/** Operations on strings whose limits are in UTF-8 bytes. */
public final class Text {
    private static final int NAME_BYTES_MAX = 128;

    private Text() {}

    /** Returns the text unless it is null or empty. */
    public static String or(String text, String fallback) {
        return text == null || text.isEmpty() ? fallback : text;
    }

    /** Rejects invalid input with an {@link IllegalArgumentException}. */
    public static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Returns whether all surrogates are paired. */
    public static boolean isValid(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return UTF_8.newEncoder().canEncode(text);
            }
        }
        return true;
    }

    /** Returns the size in UTF-8. */
    public static int bytes(String text) {
        int size = text.length();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                size += c < 0x800 || Character.isSurrogate(c) ? 1 : 2;
            }
        }
        return size;
    }

    /** Returns whether the size in UTF-8 is within a limit. */
    public static boolean fits(String text, int bytesMax) {
        return text.length() <= bytesMax / 3 || text.length() <= bytesMax && bytes(text) <= bytesMax;
    }

    /** Returns the first 128 bytes as valid Unicode, without splitting a character. */
    public static String name(String text) {
        byte[] bytes = text.substring(0, Math.min(text.length(), NAME_BYTES_MAX + 1)).getBytes(UTF_8);
        int end = Math.min(bytes.length, NAME_BYTES_MAX);
        while (end < bytes.length && (bytes[end] & 0xC0) == 0x80) {
            end--;
        }
        return new String(bytes, 0, end, UTF_8);
    }

    /** Returns whether a text is printable ASCII within a limit, as a header needs. */
    public static boolean isPrintable(String text, int bytesMax) {
        return text.length() <= bytesMax && text.chars().allMatch(c -> c >= ' ' && c <= '~');
    }

    /** Decodes bytes, and rejects those that are invalid. */
    public static String decode(byte[] bytes, Charset charset) {
        String text = new String(bytes, charset);
        require(text.indexOf(0xFFFD) < 0 || Arrays.equals(bytes, text.getBytes(charset)), "it is not valid Unicode");
        return text;
    }

    /** Hashes bytes with an algorithm that every JVM has. */
    public static byte[] digest(String algorithm, byte[] bytes) {
        try {
            return MessageDigest.getInstance(algorithm).digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
