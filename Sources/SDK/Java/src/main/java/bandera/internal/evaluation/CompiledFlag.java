package bandera.internal.evaluation;

import bandera.internal.base.Text;
import bandera.internal.json.Document;
import bandera.internal.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A flag in the form that {@link Evaluation} reads. A variation that the flag lacks is null. */
public final class CompiledFlag extends Definition {
    private static final List<Variation> BOOLEANS = List.of(Variation.of("on", true), Variation.of("off", false));
    private static final Set<String> STATUSES = Set.of("draft", "active", "paused", "completed", "rolled_back");

    final boolean exists;
    final boolean active;
    final long start;
    final long end;
    final Variation off;
    final List<Prerequisite> prerequisites;
    final List<OverrideLevel> overrides = new ArrayList<>();
    final List<Target> targets;
    final List<Units> audience = new ArrayList<>();
    final List<Rule> rules;
    final int rollout;
    final Reference unit;
    final Hashing hashing;
    final Split inside;
    final boolean alwaysOff;

    private final List<Variation> variations;
    private final Variation on;
    private final String status;
    private final boolean clientSide;
    private final Phase phase;
    private final Map<String, Object> metadata;

    CompiledFlag(Document source) {
        super(source);
        Document d = readable(source);
        variations = d.list("variations").isEmpty()
                ? BOOLEANS : d.map("variations", v -> Variation.of(v.text("name"), v.get("value")));
        on = variation(Text.or(d.text("on_variation"), variations.get(0).name()));
        off = variation(Text.or(d.text("off_variation"), variations.get(variations.size() - 1).name()));
        exists = !source.is("archived") && on != null && off != null;
        status = Text.or(d.text("status"), "draft");
        active = d.is("enabled") && "active".equals(status);
        clientSide = exists && source.has("status") && !"draft".equals(source.get("status"))
                && !Boolean.FALSE.equals(source.get("client_side"));
        start = date(d, "start_date", Long.MIN_VALUE);
        end = date(d, "end_date", Long.MAX_VALUE);
        prerequisites = d.map("prerequisites", p -> new Prerequisite(p.text("flag"), p.texts("variations")));
        prerequisites.forEach(p -> dependencies.add(new Name(false, p.flag)));
        compileOverrides(d.objects("overrides"));
        targets = d.map("targets", t -> new Target(new Units(t, "values"), variation(t.text("variation"))));
        restrict("plan", d.texts("target_plans"));
        restrict("role", d.texts("target_roles"));
        restrict("company", d.texts("target_companies"));
        restrict("region", d.texts("target_regions"));
        String salt = Text.or(d.text("salt"), key());
        rules = d.map("rules", rule -> rule(rule, d.text("bucket_by"), salt));
        rollout = Hashing.buckets(d.number("rollout_percentage"));
        unit = Reference.of(d.text("bucket_by"));
        hashing = Hashing.of(d.object("hashing"), salt + ".");
        inside = new Split(shares(d, on), unit, Hashing.of(d.object("weights_hashing"), salt + ".weights."));
        alwaysOff = rollout == 0 || inside.shares.length == 1 && inside.shares[0].variation == off;
        phase = exists && d.has("phase") ? Phase.of(d) : null;
        metadata = Map.copyOf(Json.object("name", d.text("name"), "owner", d.text("owner"),
                "tags", String.join(",", d.texts("tags")), "temporary_until", d.text("temporary_until"),
                "revision", revision() == 0 ? null : revision()));
    }

    /** Returns whether web pages can receive the flag's value. */
    public boolean isClientSide() {
        return clientSide;
    }

    /** Returns null unless an experiment or a guarded release measures the flag. */
    public Phase phase() {
        return phase;
    }

    /** Returns the flag metadata of OpenFeature. */
    public Map<String, Object> metadata() {
        return metadata;
    }

    /** Rejects the slips that would silently give other values, in a flag that no node has validated. */
    public void validate() {
        Text.require(on != null && off != null, name() + " lacks its on or its off variation");
        Text.require(variations.stream().allMatch(v -> v.value() != null), "a value of " + name() + " is null");
        Text.require(STATUSES.contains(status), name() + " needs a status among " + new TreeSet<>(STATUSES));
    }

    private Variation variation(String name) {
        for (Variation variation : variations) {
            if (variation.name().equals(name)) {
                return variation;
            }
        }
        return null;
    }

    private static long date(Document d, String name, long fallback) {
        if (!d.has(name)) {
            return fallback;
        }
        double time = Times.of(d.get(name));
        Text.require(!Double.isNaN(time), name + " is not an RFC 3339 time");
        return (long) time;
    }

    private void restrict(String field, List<String> members) {
        if (!members.isEmpty()) {
            audience.add(new Units(Reference.of(field), new HashSet<>(members)));
        }
    }

    private void compileOverrides(List<Document> documents) {
        for (String level : List.of("platform", "organization", "plan", "company", "user")) {
            boolean forAll = "platform".equals(level) || "organization".equals(level);
            Map<String, Overridden> bySubject = new HashMap<>();
            for (Document d : documents) {
                if (level.equals(d.text("level")) && (forAll || !d.text("subject").isEmpty())) {
                    bySubject.putIfAbsent(forAll ? "" : d.text("subject"),
                            new Overridden(variation(d.text("variation")), d.is("locked")));
                }
            }
            if (!bySubject.isEmpty()) {
                Reference field = Reference.of("user".equals(level) ? "targetingKey" : level);
                overrides.add(new OverrideLevel(forAll ? null : field, bySubject));
            }
        }
    }

    private Rule rule(Document d, String bucketBy, String salt) {
        Document serve = d.object("serve");
        List<Document> weights = serve.objects("weights");
        Document fallback = weights.isEmpty() ? serve : weights.get(weights.size() - 1);
        Split split = new Split(shares(serve, variation(fallback.text("variation"))),
                Reference.of(Text.or(serve.text("bucket_by"), bucketBy)),
                Hashing.of(serve.object("hashing"), salt + "."));
        return new Rule(d.map("clauses", clause -> new Clause(clause, this)), split);
    }

    private Share[] shares(Document owner, Variation fallback) {
        List<Share> shares = new ArrayList<>();
        long sum = 0;
        for (Document weight : owner.objects("weights")) {
            int size = Hashing.buckets(weight.number("weight"));
            if (size > 0) {
                sum += size;
                shares.add(new Share(sum, variation(weight.text("variation"))));
            }
        }
        return shares.isEmpty() ? new Share[] {new Share(0, fallback)} : shares.toArray(new Share[0]);
    }

    record Prerequisite(String flag, List<String> variations) {}

    record Overridden(Variation variation, boolean locked) {}

    record OverrideLevel(Reference field, Map<String, Overridden> bySubject) {
        Overridden find(Evaluation evaluation) {
            return bySubject.get(field == null ? "" : field.read(evaluation));
        }
    }

    record Target(Units units, Variation variation) {}

    record Rule(List<Clause> clauses, Split split) {}

    record Share(long end, Variation variation) {}

    record Split(Share[] shares, Reference unit, Hashing hashing) {}
}
