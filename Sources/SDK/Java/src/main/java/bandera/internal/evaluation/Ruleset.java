package bandera.internal.evaluation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The flags and segments of an environment at one revision. Its collections must not be changed.
 *
 * @param measured the flags that have a phase
 * @param unusual the definitions with dependencies or problems, so that a change need not visit the others
 */
public record Ruleset(long revision, Map<String, CompiledFlag> flags, Map<String, Segment> segments,
        List<CompiledFlag> measured, List<Definition> unusual) {
    /** The ruleset without flags. */
    public static final Ruleset EMPTY = new Ruleset(0, Collections.emptyMap(), Map.of(), List.of(), List.of());

    private static final int NAMES_MAX = 10;

    /** Returns the ruleset after an update. */
    public Ruleset with(Update update, long next) {
        if (!update.hasChanges()) {
            return new Ruleset(next, flags, segments, measured, unusual);
        }
        Ruleset base = update.isSnapshot() ? EMPTY : this;
        Ruleset result = new Ruleset(next, merge(base.flags, update.flags), merge(base.segments, update.segments),
                new ArrayList<>(base.measured), new ArrayList<>(base.unusual));
        result.measured.removeIf(old -> result.find(old.name()) != old);
        result.unusual.removeIf(old -> result.find(old.name()) != old);
        update.flags.values().forEach(result::index);
        update.segments.values().forEach(result::index);
        return result;
    }

    /** Returns the sorted keys of the flags that an update has changed, also through their dependencies. */
    public List<String> changedSince(Ruleset old, Update update) {
        Deque<Definition.Name> queue = new ArrayDeque<>();
        addNames(queue, update.flags, update.segments);
        if (update.isSnapshot()) {
            addNames(queue, old.flags, old.segments);
        }
        queue.removeIf(name -> source(name).equals(old.source(name)));
        Map<Definition.Name, List<Definition.Name>> dependents = new HashMap<>();
        for (Definition definition : unusual) {
            for (Definition.Name dependency : definition.dependencies) {
                dependents.computeIfAbsent(dependency, name -> new ArrayList<>()).add(definition.name());
            }
        }
        Set<String> keys = new TreeSet<>();
        while (!queue.isEmpty()) {
            Definition.Name name = queue.remove();
            if (!name.isSegment()) {
                keys.add(name.key());
            }
            queue.addAll(Objects.requireNonNullElse(dependents.remove(name), List.of()));
        }
        return List.copyOf(keys);
    }

    /** Returns whether a flag or a segment needs a later evaluation level. */
    public boolean hasLaterLevel() {
        return unusual.stream().anyMatch(definition -> definition.hasLaterLevel);
    }

    /** Describes the definitions that have got a pattern without a program, or returns null. */
    public String missingProgramsSince(Ruleset old) {
        Set<String> names = new TreeSet<>();
        for (Definition d : unusual) {
            if (d.lacksProgram && (old.find(d.name()) == null || !old.find(d.name()).lacksProgram)) {
                names.add(d.name().toString());
            }
        }
        return names.isEmpty() ? null : "in " + String.join(", ", names.stream().limit(NAMES_MAX).toList())
                + (names.size() > NAMES_MAX ? " and more, " : ", ") + Failure.PROGRAM_MISSING.message();
    }

    private void index(Definition d) {
        if (d instanceof CompiledFlag flag && flag.phase() != null) {
            measured.add(flag);
        }
        if (d != null && (d.hasLaterLevel || d.lacksProgram || !d.dependencies.isEmpty())) {
            unusual.add(d);
        }
    }

    private Definition find(Definition.Name name) {
        return name.isSegment() ? segments.get(name.key()) : flags.get(name.key());
    }

    private String source(Definition.Name name) {
        return find(name) == null ? "" : find(name).source();
    }

    private static void addNames(Deque<Definition.Name> names, Map<String, ?> flags, Map<String, ?> segments) {
        flags.keySet().forEach(key -> names.add(new Definition.Name(false, key)));
        segments.keySet().forEach(key -> names.add(new Definition.Name(true, key)));
    }

    private static <T> Map<String, T> merge(Map<String, T> base, Map<String, T> changes) {
        Map<String, T> merged = changes.isEmpty() ? base : new HashMap<>(base);
        changes.forEach((key, value) -> merged.compute(key, (same, old) -> value));
        return merged;
    }
}
