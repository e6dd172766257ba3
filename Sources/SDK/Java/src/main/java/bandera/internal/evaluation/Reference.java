package bandera.internal.evaluation;

import bandera.EvaluationContext;
import bandera.internal.base.Text;
import bandera.internal.json.Natives;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A field or an attribute, and a path into it. With an empty name, it is always missing. */
record Reference(String name, List<String> path) {
    private static final Reference TARGETING_KEY = new Reference("targetingKey", List.of());
    private static final Pattern BAD_ESCAPE = Pattern.compile("~(?![01])");

    static Reference of(String text) {
        if (!text.startsWith("/")) {
            return text.isEmpty() ? TARGETING_KEY : new Reference(text.intern(), List.of());
        }
        List<String> steps = Arrays.asList(text.substring(1).split("/", -1));
        steps.replaceAll(step -> step.replace("~1", "/").replace("~0", "~"));
        String name = BAD_ESCAPE.matcher(text).find() ? "" : steps.get(0);
        return new Reference(name, List.copyOf(steps.subList(1, steps.size())));
    }

    /** Returns the value, or null if it is missing. */
    Object read(Evaluation evaluation) {
        EvaluationContext context = evaluation.context();
        Object value = switch (name) {
            case "targetingKey" -> Text.or(context.getTargetingKey(), null);
            case "company" -> Text.or(context.getCompany(), null);
            case "plan" -> Text.or(context.getPlan(), null);
            case "role" -> Text.or(context.getRole(), null);
            case "region" -> Text.or(context.getRegion(), null);
            case "" -> null;
            default -> context.getAttributes().get(name);
        };
        for (int i = 0; i < path.size() && value != Natives.UNREADABLE; i++) {
            value = value instanceof Map<?, ?> members ? members.get(path.get(i)) : null;
        }
        return evaluation.accept(value, name);
    }
}
