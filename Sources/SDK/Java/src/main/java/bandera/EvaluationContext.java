package bandera;

import bandera.internal.base.Text;
import bandera.internal.evaluation.Values;
import bandera.internal.json.Json;
import bandera.internal.json.Natives;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** The user that a flag is evaluated for. It is immutable. A missing field is an empty string. */
public final class EvaluationContext {
    /** The context without fields and attributes. */
    public static final EvaluationContext EMPTY = builder().build();

    private final String targetingKey;
    private final String company;
    private final String plan;
    private final String role;
    private final String region;
    private final Map<String, Object> attributes;

    private EvaluationContext(Builder builder, Map<String, Object> attributes) {
        targetingKey = builder.targetingKey;
        company = builder.company;
        plan = builder.plan;
        role = builder.role;
        region = builder.region;
        this.attributes = attributes;
    }

    /** Returns a context that has only a targeting key. */
    public static EvaluationContext of(String targetingKey) {
        return builder(targetingKey).build();
    }

    /** Returns the context of a JSON object. Each entry is a call of {@link Builder#set}. */
    public static EvaluationContext fromMap(Map<String, ?> members) {
        Builder builder = builder();
        members.forEach(builder::set);
        return builder.build();
    }

    /** Returns an empty builder. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns a builder with a targeting key. */
    public static Builder builder(String targetingKey) {
        return builder().targetingKey(targetingKey);
    }

    /** Returns a builder with this context's fields and attributes. */
    public Builder toBuilder() {
        Builder builder = builder(targetingKey).company(company).plan(plan).role(role).region(region);
        builder.attributes.putAll(attributes);
        return builder;
    }

    /** Returns a context in which another one fills the gaps of this one. */
    public EvaluationContext withDefaults(EvaluationContext other) {
        if (other == EMPTY || this == EMPTY) {
            return other == EMPTY ? this : other;
        }
        Builder builder = builder(Text.or(targetingKey, other.targetingKey)).company(Text.or(company, other.company))
                .plan(Text.or(plan, other.plan)).role(Text.or(role, other.role)).region(Text.or(region, other.region));
        if (attributes.isEmpty() || other.attributes.isEmpty()) {
            return new EvaluationContext(builder, attributes.isEmpty() ? other.attributes : attributes);
        }
        builder.attributes.putAll(other.attributes);
        builder.attributes.putAll(attributes);
        return new EvaluationContext(builder, Collections.unmodifiableMap(builder.attributes));
    }

    /** Returns the user's ID in rollouts, targets and overrides. */
    public String getTargetingKey() {
        return targetingKey;
    }

    /** Returns the ID of the user's company. */
    public String getCompany() {
        return company;
    }

    /** Returns the plan of the user's company. */
    public String getPlan() {
        return plan;
    }

    /** Returns the user's role. */
    public String getRole() {
        return role;
    }

    /** Returns the user's region. */
    public String getRegion() {
        return region;
    }

    /** Returns the attributes in their JSON forms, without the five fields. */
    public Map<String, Object> getAttributes() {
        return attributes;
    }

    /** Returns a new map with the fields that are set, and the attributes. */
    public Map<String, Object> toMap() {
        Map<String, Object> members = Json.object(
                "targetingKey", targetingKey, "company", company, "plan", plan, "role", role, "region", region);
        members.putAll(attributes);
        return members;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EvaluationContext context && toMap().equals(context.toMap());
    }

    @Override
    public int hashCode() {
        return toMap().hashCode();
    }

    @Override
    public String toString() {
        return toMap().toString();
    }

    /** Builds a context. Null removes a field or an attribute. */
    public static final class Builder {
        private String targetingKey = "";
        private String company = "";
        private String plan = "";
        private String role = "";
        private String region = "";
        private final Map<String, Object> attributes = new HashMap<>();

        private Builder() {}

        /** Sets the user's ID in rollouts, targets and overrides. */
        public Builder targetingKey(String value) {
            targetingKey = Text.or(value, "");
            return this;
        }

        /** Sets the ID of the user's company. */
        public Builder company(String value) {
            company = Text.or(value, "");
            return this;
        }

        /** Sets the plan of the user's company. */
        public Builder plan(String value) {
            plan = Text.or(value, "");
            return this;
        }

        /** Sets the user's role. */
        public Builder role(String value) {
            role = Text.or(value, "");
            return this;
        }

        /** Sets the user's region. */
        public Builder region(String value) {
            region = Text.or(value, "");
            return this;
        }

        /**
         * Sets an attribute, or the field of that name, to a copy of a value in its usual JSON form. It can be a
         * string, a number, a Boolean, an enum, a UUID, a time, a collection, an array, a map or a record. Other
         * objects and cycles count as missing, and the client logs a rule that reads them.
         */
        public Builder set(String name, Object value) {
            Object json = Natives.toJson(value);
            switch (Text.or(name, "")) {
                case "targetingKey" -> targetingKey(Values.fieldText(json));
                case "company" -> company(Values.fieldText(json));
                case "plan" -> plan(Values.fieldText(json));
                case "role" -> role(Values.fieldText(json));
                case "region" -> region(Values.fieldText(json));
                default -> attributes.compute(Text.or(name, ""), (key, old) -> json);
            }
            return this;
        }

        /** Returns the context. */
        public EvaluationContext build() {
            return new EvaluationContext(
                    this, attributes.isEmpty() ? Map.of() : Collections.unmodifiableMap(new HashMap<>(attributes)));
        }
    }
}
