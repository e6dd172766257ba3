extension Postgres {
    /// Each runs once, in order; never change a released one.
    static let migrations = [
        Self.tables
            + ["feature_usage", "feature_flags", "release_history"].map(Self.security).joined()
    ]

    private static let tables = """
        CREATE TABLE feature_usage (
            stream bigint, time_ms bigint, origin bigint, seq bigint, user_hash bigint NOT NULL,
            revision bigint NOT NULL, phase bigint NOT NULL, occurrences bigint NOT NULL, thousandths bigint NOT NULL,
            created_at timestamptz GENERATED ALWAYS AS (to_timestamp(time_ms::float8 / 1000)) STORED,
            organization text NOT NULL, environment text NOT NULL, name text NOT NULL, flag text NOT NULL,
            variation text NOT NULL, user_id text NOT NULL, company text NOT NULL, plan text NOT NULL,
            role text NOT NULL, region text NOT NULL, metadata json NOT NULL,
            PRIMARY KEY (stream, time_ms, origin, seq));
        CREATE TABLE feature_flags (
            stream bigint, organization text NOT NULL, environment text NOT NULL, key text, name text NOT NULL,
            status text NOT NULL, enabled boolean NOT NULL, archived boolean NOT NULL,
            rollout_percentage numeric NOT NULL, revision bigint NOT NULL, updated_at timestamptz NOT NULL,
            PRIMARY KEY (stream, key));
        CREATE TABLE release_history (
            stream bigint, organization text NOT NULL, environment text NOT NULL, id bigint, flag text NOT NULL,
            revision bigint NOT NULL, action text NOT NULL, previous_state json NOT NULL, new_state json NOT NULL,
            created_at timestamptz NOT NULL,
            PRIMARY KEY (stream, id));
        CREATE TABLE organization_readers (reader name, organization text, PRIMARY KEY (reader, organization));
        ALTER TABLE bandera_migrations ENABLE ROW LEVEL SECURITY;
        ALTER TABLE organization_readers ENABLE ROW LEVEL SECURITY;
        CREATE POLICY own ON organization_readers FOR SELECT USING (reader = current_user);
        GRANT SELECT ON organization_readers TO PUBLIC;
        """

    /// Any session can set the claims, so they count only for the role that PostgREST switches to.
    private static func security(_ table: String) -> String {
        """
        ALTER TABLE \(table) ENABLE ROW LEVEL SECURITY;
        CREATE POLICY by_organization ON \(table) FOR SELECT USING (
            organization IN (SELECT organization FROM organization_readers)
            OR current_user = 'authenticated' AND organization =
                (SELECT nullif(current_setting('request.jwt.claims', true), '')::json #>> '{app_metadata,organization}'));
        """
    }
}
