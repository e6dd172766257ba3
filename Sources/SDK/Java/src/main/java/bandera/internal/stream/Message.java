package bandera.internal.stream;

import bandera.internal.base.Text;

/** A server-sent event. Its ID can be empty. */
public record Message(String name, String id, String data) {
    /** Returns whether an ID fits into a header. */
    public static boolean isId(String id) {
        return Text.isPrintable(id, 1_024);
    }
}
