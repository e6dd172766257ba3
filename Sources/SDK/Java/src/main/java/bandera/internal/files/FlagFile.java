package bandera.internal.files;

import bandera.ErrorCode;
import bandera.State;
import bandera.internal.base.Text;
import bandera.internal.base.TextFiles;
import bandera.internal.evaluation.Update;
import bandera.internal.json.Document;
import bandera.internal.json.Json;
import bandera.internal.state.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gives a store the flags of a file. Invalid content is an {@link IllegalArgumentException}. */
public final class FlagFile {
    private static final int BYTES_MAX = 64 << 20;
    private static final long INTERVAL = 1_000;
    // Within this time, a file system can give two writes the same modification time.
    private static final long TIME_RESOLUTION = 2_000;
    private static final Set<String> MEMBERS = Set.of("environment", "flags", "segments", "values", "environments",
            "$schema", "exported", "organization", "organizations", "plans", "companies", "ignore");

    private final Path path;
    private final String environment;
    private final Store store;
    private List<Object> settled;
    private String loaded;

    /** Reads the file for the first time. */
    public FlagFile(Path path, String environment, Store store) {
        this.path = path;
        this.environment = environment;
        this.store = store;
        load();
    }

    /** Returns the snapshot in a text: that of an environment, or the file's own if the name is empty. */
    public static Update parse(String text, String environment) {
        Document file = Document.parse(text);
        for (String name : file.members().keySet()) {
            Text.require(MEMBERS.contains(name), "unknown member '" + Text.name(name) + "'; put flags into 'values'");
        }
        String chosen = Text.or(environment, file.text("environment"));
        Collection<Object> flags = select(file, "flags", chosen);
        Text.require(!flags.isEmpty() || file.list("flags").isEmpty()
                || file.map("environments", listed -> listed.get("id")).contains(chosen),
                "it has no flags of the environment '" + chosen + "'");
        Update update = new Update();
        update.setSnapshot(true);
        flags.forEach(flag -> update.putFlag(flag).validate());
        select(file, "segments", chosen).forEach(update::putSegment);
        file.object("values").members().forEach((key, value) -> update.putFlag(constant(key, value)).validate());
        return update;
    }

    /** Returns the definition of a flag that gives every user one value. */
    public static Map<String, Object> constant(String key, Object value) {
        Map<String, Object> variation = Json.object("name", "value");
        variation.put("value", value);
        return Json.object("key", key, "enabled", true, "status", "active", "variations", List.of(variation));
    }

    /** Reads the file again whenever it changes. After an error, the store keeps its flags. */
    public void watch() throws InterruptedException {
        while (!store.isClosed()) {
            Thread.sleep(INTERVAL);
            try {
                load();
            } catch (IllegalArgumentException e) {
                store.notifier().report(ErrorCode.INVALID_CONFIGURATION, e.getMessage());
            }
        }
    }

    /** Ends the file's problem and publishes its flags in one step. The update is null if they are the same. */
    private void publish(Update update) {
        synchronized (store) {
            store.notifier().resolve(ErrorCode.INVALID_CONFIGURATION);
            if (update == null) {
                store.setState(State.LIVE, store.view().heard(), store.view().lifetime());
            } else {
                store.simulate(update, State.LIVE);
            }
        }
    }

    private void load() {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            List<Object> stamp = Arrays.asList(file.fileKey(), file.size(), file.lastModifiedTime());
            boolean old = System.currentTimeMillis() - file.lastModifiedTime().toMillis() > TIME_RESOLUTION;
            String text = stamp.equals(settled) ? loaded : TextFiles.read(path, BYTES_MAX);
            publish(text.equals(loaded) ? null : parse(text, environment));
            loaded = text;
            settled = old ? stamp : null;
        } catch (IOException | IllegalArgumentException e) {
            String message = "flagFile (BANDERA_FLAG_FILE) " + path + ": " + TextFiles.describe(e);
            throw new IllegalArgumentException(message, e);
        }
    }

    private static Collection<Object> select(Document file, String list, String environment) {
        Map<String, Object> selected = new LinkedHashMap<>();
        for (Document d : file.objects(list)) {
            String own = Text.or(d.text("environment"), file.text("environment"));
            if (own.isEmpty() || own.equals(environment)) {
                String key = d.text("key");
                Text.require(selected.put(key, d.members()) == null, "'" + key + "' is twice in " + list);
            }
        }
        return selected.values();
    }
}
