package bandera.internal.evaluation;

import bandera.internal.base.Text;
import bandera.internal.json.Document;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Changes that take effect together. An invalid definition is an {@link IllegalArgumentException}. */
public final class Update {
    /** The number of flags and segments that a client keeps, and that an update can have. */
    public static final int DEFINITIONS_MAX = 250_000;

    // A key that is gone has null.
    final Map<String, CompiledFlag> flags = new HashMap<>();
    final Map<String, Segment> segments = new HashMap<>();

    private boolean snapshot;

    /** Compiles and adds the members {@code flags} and {@code segments}, and returns this update. */
    public Update putAll(Document lists) {
        lists.list("flags").forEach(this::putFlag);
        lists.list("segments").forEach(this::putSegment);
        return this;
    }

    /** Compiles and adds a flag. */
    public CompiledFlag putFlag(Object json) {
        return put(flags, Document.of(json), CompiledFlag::new);
    }

    /** Compiles and adds a segment. */
    public Segment putSegment(Object json) {
        return put(segments, Document.of(json), Segment::new);
    }

    /** Removes a flag. */
    public void removeFlag(String key) {
        flags.put(key, null);
    }

    /** Removes a segment. */
    public void removeSegment(String key) {
        segments.put(key, null);
    }

    /** Returns whether the update replaces the whole ruleset. */
    public boolean isSnapshot() {
        return snapshot;
    }

    /** Sets whether the update replaces the whole ruleset. */
    public void setSnapshot(boolean replaces) {
        snapshot = replaces;
    }

    /** Returns the number of flags and segments that the update sets or removes. */
    public int size() {
        return flags.size() + segments.size();
    }

    /** Returns whether the update does more than advance the revision. */
    public boolean hasChanges() {
        return snapshot || size() > 0;
    }

    /** Rejects a pattern without a program. */
    public void checkPrograms() {
        String problem = Ruleset.EMPTY.with(this, 0).missingProgramsSince(Ruleset.EMPTY);
        Text.require(problem == null, problem);
    }

    private <T extends Definition> T put(Map<String, T> all, Document d, Function<Document, T> compile) {
        Text.require(size() < DEFINITIONS_MAX, "there are more than " + DEFINITIONS_MAX + " flags and segments");
        try {
            T definition = compile.apply(d);
            all.put(definition.key(), definition);
            return definition;
        } catch (IllegalArgumentException e) {
            String key = Text.name(d.text("key"));
            throw new IllegalArgumentException("the definition of '" + key + "' is invalid: " + e.getMessage(), e);
        }
    }
}
