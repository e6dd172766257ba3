package bandera.testing;

import bandera.EvaluationContext;
import bandera.internal.files.FlagFile;
import bandera.internal.json.Json;
import bandera.internal.json.Natives;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Flag definitions for the values that a test sets. */
final class Definitions {
    private Definitions() {
    }

    static Map<String, Object> constant(String key, Object value) {
        return FlagFile.constant(key, jsonOf(value));
    }

    /** Returns a flag with the empty value of another value's type. */
    static Map<String, Object> zeroLike(String key, Object value) {
        Object json = jsonOf(value);
        if (json instanceof Boolean) {
            return constant(key, false);
        }
        if (json instanceof String) {
            return constant(key, "");
        }
        if (json instanceof Number) {
            return constant(key, 0);
        }
        return constant(key, json instanceof List ? List.of() : Map.of());
    }

    /** Returns a copy of a flag whose first rule serves a value to the contexts that match. */
    static Map<String, Object> withRule(Map<String, Object> flag, EvaluationContext match, Object value) {
        List<Object> variations = listOf(flag.get("variations"));
        if (variations.isEmpty()) {
            variations.addAll(List.of(variation("on", true), variation("off", false)));
        }
        String name = "value-" + variations.size();
        // The first and the last variation are the defaults of a definition, and must stay so.
        variations.addAll(List.of(variation(name, value), variations.get(variations.size() - 1)));

        List<Object> clauses = new ArrayList<>();
        match.toMap().forEach((attribute, wanted) -> addClauses(clauses, attribute, wanted));
        List<Object> rules = listOf(flag.get("rules"));
        rules.add(0, Map.of("clauses", clauses, "serve", Map.of("variation", name)));

        Map<String, Object> changed = new HashMap<>(flag);
        changed.put("variations", variations);
        changed.put("rules", rules);
        return changed;
    }

    private static void addClauses(List<Object> clauses, String attribute, Object wanted) {
        if (wanted instanceof Map<?, ?> members && !members.isEmpty()) {
            String path = attribute.startsWith("/") ? attribute : step(attribute);
            members.forEach((name, member) -> addClauses(clauses, path + step(name.toString()), member));
            return;
        }
        List<?> values = wanted instanceof List<?> list ? list : Collections.singletonList(wanted);
        if (values.isEmpty() || !values.stream().allMatch(Definitions::isScalar)) {
            throw new IllegalArgumentException(
                "no context can match '" + attribute + "': give a string, a number, a Boolean or a list of them");
        }
        clauses.add(Map.of("attribute", attribute, "operator", "in", "values", values));
    }

    private static boolean isScalar(Object value) {
        return value instanceof String || value instanceof Boolean
            || value instanceof Number number && Double.isFinite(number.doubleValue());
    }

    private static String step(String name) {
        return "/" + name.replace("~", "~0").replace("/", "~1");
    }

    private static Map<String, Object> variation(String name, Object value) {
        return Map.of("name", name, "value", jsonOf(value));
    }

    private static List<Object> listOf(Object json) {
        return json instanceof List<?> list ? new ArrayList<>(list) : new ArrayList<>();
    }

    private static Object jsonOf(Object value) {
        // Writing rejects the parts that have no JSON form.
        Object json = Json.parse(Json.write(Natives.toJson(value)));
        if (json == null) {
            throw new IllegalArgumentException("a flag's value cannot be null: call remove instead");
        }
        return json;
    }
}
