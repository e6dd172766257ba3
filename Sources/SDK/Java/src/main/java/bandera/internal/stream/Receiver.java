package bandera.internal.stream;

import bandera.internal.base.Text;
import bandera.internal.evaluation.Ruleset;
import bandera.internal.evaluation.Segment;
import bandera.internal.evaluation.Update;
import bandera.internal.json.Document;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Holds the events of one stream until they are complete. It performs no I/O. */
public final class Receiver {
    private static final long HELD_BYTES_MAX = 256 << 20;
    private static final Set<String> KNOWN =
            Set.of("snapshot", "change", "archive", "segment", "segment_edit", "segment_removed", "bookmark");

    private final String environment;
    // The bases of edits. The client's own segments can be older, or newer during a move.
    private final Map<String, Segment> segments;
    private long floor;
    private Update held = new Update();
    private long heldBytes;
    private boolean urgent = true;
    private boolean needsSnapshot;
    private boolean needsPart;

    /**
     * Creates the receiver of a stream that continues a ruleset, or starts with a snapshot if that is null. During a
     * move, the new stream repeats changes. They are held until the revision {@code floor}, so no flag goes back.
     */
    public Receiver(String environment, Ruleset base, long floor) {
        this.environment = environment;
        this.floor = floor;
        needsSnapshot = base == null;
        segments = new HashMap<>(base == null ? Map.of() : base.segments());
    }

    /** Returns the commit that an event completes, or null. A malformed one is an IllegalArgumentException. */
    public Commit receive(Message message) {
        needsSnapshot |= "resync".equals(message.name());
        if (!KNOWN.contains(message.name())) {
            return null;
        }
        Document d = Document.parse(message.data());
        Text.require(d.has("revision") && Message.isId(message.id()), "an event has no revision, or an invalid ID");
        Text.require(Text.or(d.text("environment"), environment).equals(environment), "it is of another environment");
        boolean isPart = "snapshot".equals(message.name());
        if (isPart && d.is("first")) {
            reset(true);
            segments.clear();
            floor = 0;
        } else {
            Text.require(!needsSnapshot && needsPart == isPart, "a part of a snapshot is missing");
        }
        needsPart = isPart && !d.is("last");
        urgent |= d.is("urgent");
        heldBytes += message.data().length();
        Text.require(heldBytes <= HELD_BYTES_MAX && held.size() <= Update.DEFINITIONS_MAX, "an update is too large");
        hold(message.name(), d);
        if (message.id().isEmpty() || needsPart || d.integer("revision") < floor) {
            return null;
        }
        Commit commit = new Commit(held, d.integer("revision"), message.id(), urgent);
        reset(false);
        return commit;
    }

    private void reset(boolean snapshot) {
        held = new Update();
        held.setSnapshot(snapshot);
        heldBytes = 0;
        urgent = snapshot;
        needsSnapshot = false;
    }

    private void hold(String name, Document d) {
        switch (name) {
            case "snapshot" -> {
                d.list("flags").forEach(held::putFlag);
                d.list("segments").forEach(this::putSegment);
            }
            case "change" -> held.putFlag(d.get("flag"));
            case "archive" -> held.removeFlag(d.text("key"));
            case "segment" -> putSegment(d.get("segment"));
            case "segment_edit" -> edit(d);
            case "segment_removed" -> {
                held.removeSegment(d.text("key"));
                segments.remove(d.text("key"));
            }
            default -> {
                // A bookmark only advances the revision.
            }
        }
    }

    private void putSegment(Object json) {
        Segment segment = held.putSegment(json);
        segments.put(segment.key(), segment);
    }

    private void edit(Document d) {
        Segment base = segments.get(d.object("segment").text("key"));
        Text.require(base != null && d.has("base"), "a segment edit has no base");
        if (base.revision() >= d.integer("revision")) {
            return;
        }
        Text.require(base.revision() == d.integer("base"), "a segment edit has another base");
        Document old = Document.parse(base.source());
        Map<String, Object> members = new HashMap<>(d.object("segment").members());
        for (String name : List.of("included", "excluded")) {
            List<String> list = old.texts(name);
            list.removeAll(new HashSet<>(d.object(name).texts("removed")));
            list.addAll(d.object(name).texts("added"));
            // Nodes omit empty lists. In another form, the next snapshot would count as a change.
            members.compute(name, (same, stated) -> list.isEmpty() ? null : list);
        }
        putSegment(members);
    }
}
