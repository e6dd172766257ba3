package bandera.internal.usage;

import bandera.EvaluationContext;
import bandera.internal.base.Text;
import bandera.internal.json.Json;
import java.util.Map;

/** The strings by which events are counted. */
record Labels(String flag, String variant, String company, String plan, String role, String region) {
    static final String OTHERS = "(others)";

    private static final int BYTES_MAX = 1_024;

    static Labels of(String flag, String variant, EvaluationContext user) {
        return new Labels(bound(flag), bound(variant), bound(user.getCompany()), bound(user.getPlan()),
                bound(user.getRole()), bound(user.getRegion()));
    }

    /** Returns whether a node accepts a string. */
    static boolean isSendable(String text) {
        return Text.fits(text, BYTES_MAX) && Text.isValid(text);
    }

    static String sendable(String text) {
        return isSendable(text) ? text : OTHERS;
    }

    /** Limits the memory. The slower check of the content waits until the report. */
    private static String bound(String text) {
        return text.length() > BYTES_MAX ? OTHERS : text;
    }

    // Each evaluation calls these. The generated ones are slow until the JVM has optimized them.
    @Override
    public int hashCode() {
        int hash = (flag.hashCode() * 31 + variant.hashCode()) * 31 + company.hashCode();
        return ((hash * 31 + plan.hashCode()) * 31 + role.hashCode()) * 31 + region.hashCode();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Labels o && flag.equals(o.flag) && variant.equals(o.variant)
                && company.equals(o.company) && plan.equals(o.plan) && role.equals(o.role) && region.equals(o.region);
    }

    int length() {
        return flag.length() + variant.length() + company.length() + plan.length() + role.length() + region.length();
    }

    /** Returns a row of a report, with further names and values. */
    Map<String, Object> row(Object... more) {
        Map<String, Object> row = Json.object(
                "flag", flag, "variant", variant, "company", company, "plan", plan, "role", role, "region", region);
        row.replaceAll((name, text) -> sendable((String) text));
        row.putAll(Json.object(more));
        return row;
    }
}
