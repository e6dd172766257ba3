package bandera.internal.stream;

import bandera.internal.evaluation.Update;

/** Changes that take effect together, and the ID from which another stream resumes. */
public record Commit(Update update, long revision, String id, boolean urgent) {}
