package bandera.internal.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import bandera.internal.base.Text;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** Splits bytes into server-sent events. It performs no I/O. */
public final class EventParser {
    /** The size of the largest event. */
    public static final int BYTES_MAX = 64 << 20;

    private final int bytesMax;
    private ByteArrayOutputStream line = new ByteArrayOutputStream();
    private StringBuilder data;
    private int size;
    private String name = "";
    private String id = "";

    /** Creates a parser that rejects events above a size with an {@link IllegalArgumentException}. */
    public EventParser(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns the events that these bytes complete. */
    public List<Message> feed(byte[] bytes, int length) {
        List<Message> messages = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= length; i++) {
            if (i == length || bytes[i] == '\n') {
                Text.require(size + line.size() + i - start <= bytesMax, "an event is too large");
                line.write(bytes, start, i - start);
                start = i + 1;
                if (i < length) {
                    endLine(messages);
                }
            }
        }
        return messages;
    }

    /** Returns whether a part of an event has arrived. */
    public boolean isInsideEvent() {
        return data != null || line.size() > 0;
    }

    private void endLine(List<Message> messages) {
        String text = Text.decode(line.toByteArray(), UTF_8);
        int end = text.length() - (text.endsWith("\r") ? 1 : 0);
        int colon = text.contains(":") ? text.indexOf(':') : end;
        String field = text.substring(0, colon);
        String value = text.substring(Math.min(end, colon + (text.startsWith(": ", colon) ? 2 : 1)), end);
        if ("data".equals(field)) {
            data = data == null ? new StringBuilder(value) : data.append('\n').append(value);
            size += line.size();
        } else if ("event".equals(field)) {
            name = value;
        } else if ("id".equals(field)) {
            id = value;
        } else if (end == 0) {
            if (data != null) {
                messages.add(new Message(name, id, data.toString()));
            }
            data = null;
            size = 0;
            name = "";
            id = "";
        }
        // A reset would keep the memory of the longest line.
        line = new ByteArrayOutputStream();
    }
}
