package bandera.internal.evaluation;

import bandera.internal.base.Text;
import bandera.internal.json.Document;
import bandera.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The common part of a compiled flag and a compiled segment. It does not change after its construction. */
public abstract class Definition {
    /** The evaluation level of this SDK. */
    public static final int LEVEL = 2;

    final List<Name> dependencies = new ArrayList<>();
    final boolean hasLaterLevel;
    boolean lacksProgram;

    private final String key;
    private final long revision;
    private final String source;

    Definition(Document d) {
        key = d.text("key");
        Text.require(!key.isEmpty(), "it has no key");
        revision = d.integer("revision");
        hasLaterLevel = d.number("level") > LEVEL;
        source = Json.write(new TreeMap<>(d.members()));
    }

    /** Returns the key. */
    public final String key() {
        return key;
    }

    /** Returns the revision of the last change. */
    public final long revision() {
        return revision;
    }

    /** Returns the JSON that was compiled. */
    public final String source() {
        return source;
    }

    final Name name() {
        return new Name(this instanceof Segment, key);
    }

    /** Hides the members of a later level, which can have any type. */
    final Document readable(Document d) {
        return hasLaterLevel ? Document.of(Map.of()) : d;
    }

    record Name(boolean isSegment, String key) {
        @Override
        public String toString() {
            return (isSegment ? "the segment '" : "the flag '") + key + "'";
        }
    }
}
