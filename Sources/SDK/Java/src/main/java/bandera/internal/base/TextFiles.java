package bandera.internal.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** Reads files up to a limit. Errors omit the path, which can be a misplaced token. */
public final class TextFiles {
    private TextFiles() {}

    /** Returns the first bytes of a regular file. Opening a pipe could block forever. */
    public static byte[] start(Path path, int size) throws IOException {
        if (!Files.readAttributes(path, BasicFileAttributes.class).isRegularFile()) {
            throw new IOException("it is not a regular file");
        }
        try (InputStream in = Files.newInputStream(path)) {
            return in.readNBytes(size);
        }
    }

    /** Returns a text in UTF-8 or UTF-16, as editors and shells save it, or throws IllegalArgumentException. */
    public static String read(Path path, int bytesMax) {
        try {
            byte[] bytes = start(path, bytesMax + 1);
            Text.require(bytes.length <= bytesMax, "it has more than " + bytesMax + " bytes");
            String text = Text.decode(bytes, charset(bytes));
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (IOException e) {
            throw new IllegalArgumentException(describe(e));
        }
    }

    /** Returns the cause of a failed file operation. */
    public static String describe(Exception e) {
        if (e instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        return e instanceof FileSystemException f ? Text.or(f.getReason(), "permission denied") : e.getMessage();
    }

    private static Charset charset(byte[] bytes) {
        if (bytes.length < 2) {
            return UTF_8;
        } else if (bytes[0] == (byte) 0xFF || bytes[1] == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return bytes[0] == (byte) 0xFE || bytes[0] == 0 ? StandardCharsets.UTF_16BE : UTF_8;
    }
}
