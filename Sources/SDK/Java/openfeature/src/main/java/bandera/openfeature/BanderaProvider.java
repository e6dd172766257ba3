package bandera.openfeature;

import bandera.BanderaClient;
import bandera.BanderaException;
import bandera.ClientBuilder;
import bandera.Details;
import bandera.internal.ProviderCore;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.EventProvider;
import dev.openfeature.sdk.Metadata;
import dev.openfeature.sdk.ProviderEvaluation;
import dev.openfeature.sdk.ProviderEvent;
import dev.openfeature.sdk.ProviderEventDetails;
import dev.openfeature.sdk.Reason;
import dev.openfeature.sdk.TrackingEventDetails;
import dev.openfeature.sdk.Value;
import dev.openfeature.sdk.exceptions.FatalError;
import dev.openfeature.sdk.exceptions.GeneralError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** An OpenFeature provider that evaluates flags in memory. Initialization waits for at most five seconds. */
public final class BanderaProvider extends EventProvider {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ProviderCore core;

    /** Creates a provider for your client. Shutdown flushes the client, and leaves it open. */
    public BanderaProvider(BanderaClient client) {
        core = ProviderCore.borrowing(client, this::forward);
    }

    /** Creates a provider that builds a client at initialization, and closes it at shutdown. */
    public BanderaProvider(ClientBuilder settings) {
        core = ProviderCore.owning(settings, this::forward);
    }

    @Override
    public Metadata getMetadata() {
        return () -> "Bandera";
    }

    @Override
    public void initialize(EvaluationContext context) {
        try {
            core.initialize(TIMEOUT);
        } catch (BanderaException failure) {
            if (ProviderCore.statusAfter(failure) == ProviderCore.Kind.FATAL) {
                throw new FatalError(failure.getMessage(), failure);
            }
            throw new GeneralError(failure.getMessage(), failure);
        }
    }

    @Override
    public void shutdown() {
        // After super.shutdown(), a provider that is initialized again could not emit. Idle threads end by themselves.
        core.shutdown();
    }

    @Override
    public ProviderEvaluation<Boolean> getBooleanEvaluation(String key, Boolean fallback, EvaluationContext context) {
        return result(evaluate(BanderaClient::booleanDetails, key, context, false), fallback, Function.identity());
    }

    @Override
    public ProviderEvaluation<String> getStringEvaluation(String key, String fallback, EvaluationContext context) {
        return result(evaluate(BanderaClient::stringDetails, key, context, ""), fallback, Function.identity());
    }

    @Override
    public ProviderEvaluation<Integer> getIntegerEvaluation(String key, Integer fallback, EvaluationContext context) {
        Details<Long> details = evaluate(BanderaClient::longDetails, key, context, 0L);
        if (details.value() != details.value().intValue()) {
            return ProviderEvaluation.<Integer>builder()
                .value(fallback)
                .reason(Reason.ERROR.name())
                .errorCode(ErrorCode.TYPE_MISMATCH)
                .errorMessage("the value of flag '" + key + "' exceeds 32 bits: use getLongValue")
                .build();
        }
        return result(details, fallback, Long::intValue);
    }

    @Override
    public ProviderEvaluation<Long> getLongEvaluation(String key, Long fallback, EvaluationContext context) {
        return result(evaluate(BanderaClient::longDetails, key, context, 0L), fallback, Function.identity());
    }

    @Override
    public ProviderEvaluation<Double> getDoubleEvaluation(String key, Double fallback, EvaluationContext context) {
        return result(evaluate(BanderaClient::doubleDetails, key, context, 0.0), fallback, Function.identity());
    }

    @Override
    public ProviderEvaluation<Value> getObjectEvaluation(String key, Value fallback, EvaluationContext context) {
        Details<Object> details = evaluate(BanderaClient::objectDetails, key, context, Map.of());
        return result(details, fallback, Values::valueOf);
    }

    @Override
    public void track(String name, EvaluationContext context, TrackingEventDetails details) {
        double value = details == null ? 0 : details.getValue().orElse(0).doubleValue();
        core.track(name, Values.mapOf(context), value, Values.mapOf(details));
    }

    // OpenFeature allows null as a default, so the client gets a placeholder.
    private <T> Details<T> evaluate(ProviderCore.Getter<T> get, String key, EvaluationContext context, T placeholder) {
        return core.evaluate(get, key, Values.mapOf(context), placeholder);
    }

    private static <T, R> ProviderEvaluation<R> result(Details<T> details, R fallback, Function<T, R> convert) {
        boolean hasFailed = details.errorCode() != null;
        return ProviderEvaluation.<R>builder()
            .value(hasFailed ? fallback : convert.apply(details.value()))
            .variant(details.variant())
            .reason(details.reason().name())
            .errorCode(hasFailed ? ErrorCode.valueOf(details.errorCode().name()) : null)
            .errorMessage(details.errorMessage())
            .flagMetadata(Values.metadataOf(details.metadata()))
            .build();
    }

    private void forward(ProviderCore.Kind kind, List<String> flags) {
        ProviderEvent event = switch (kind) {
            case READY -> ProviderEvent.PROVIDER_READY;
            case STALE -> ProviderEvent.PROVIDER_STALE;
            case CHANGED -> ProviderEvent.PROVIDER_CONFIGURATION_CHANGED;
            case ERROR, FATAL -> ProviderEvent.PROVIDER_ERROR;
        };
        // OpenFeature emits on a thread pool, where READY could overtake STALE.
        emit(event, ProviderEventDetails.builder().flagsChanged(flags).build()).await();
    }
}
