/// A concept that `bandera explain` describes, in lines of less than 80 characters.
struct HelpTopic {
    let name: String
    let summary: String
    let text: String

    static let all: [HelpTopic] = [
        .evaluation, .exitStatus, .health, .membership, .quorum, .revisions, .roles, .rules,
        .settings,
    ]

    static let settings = HelpTopic(
        name: "settings",
        summary: "Options, environment variables and profiles",
        text: """
            Connection settings, in order of precedence:
              1. command-line options
              2. environment variables: BANDERA_ENDPOINTS, BANDERA_CA,
                 BANDERA_CERTIFICATE, BANDERA_KEY, BANDERA_TOKEN, BANDERA_REGION,
                 BANDERA_CLUSTER, BANDERA_TIMEOUT, BANDERA_ENVIRONMENT, BANDERA_OUTPUT
              3. a profile: ~/.config/bandera/profiles/NAME.json

            Select a profile with --profile or BANDERA_PROFILE; otherwise the profile
            'default' is used, if it exists. The keys in the file are endpoints (a list),
            ca, certificate, key, token, region, cluster, timeout, environment and output.

            With --profile, the profile's cluster, credentials and environment come before
            the variables. Variables add what it lacks, unless they name other endpoints.

            A command uses a node of its region. Without one, it uses the nodes of
            --endpoints, in order, or else the nearest node. A single endpoint of a
            variable or profile also selects the node for 'cluster status', 'health' and
            'top', and for 'notification status' and 'test'.

            The timeout limits the whole command. For commands that follow or wait, it
            limits each request. For bulk commands, such as apply, only --timeout limits
            the whole.
            """
    )

    static let exitStatus = HelpTopic(
        name: "exit-status",
        summary: "The exit status of commands",
        text: """
            Exit status:
              0  success
              1  failure; for commands that compare: differences found
              2  invalid usage, or cancelled
              3  a comparison failed
              4  not authorized
              5  cluster unavailable, or timeout
              6  a release can no longer reach the awaited state
              7  a release or the nodes did not reach the awaited state in time

            With -o json, a command that fails without a result prints a problem
            document. Its field "code" names the failure, as in the HTTP API.
            """
    )

    private static let evaluation = HelpTopic(
        name: "evaluation",
        summary: "How a flag selects the variation for a user",
        text: """
            The first step that applies decides the variation:
              1. State: the flag is inactive, disabled or outside its dates (off).
              2. Prerequisites: another flag lacks the required variation (off).
              3. Overrides: the most specific one wins, unless one above it is locked.
              4. Targets: the user is in a list of users.
              5. Audience: the user's plan, role, company or region is not in it (off).
              6. Rules: the first rule whose clauses all match.
              7. Rollout: on for users in the percentage, otherwise off.

            A user keeps the feature when you raise the percentage.
            'bandera flag explain' shows these steps for one user.
            """
    )

    private static let health = HelpTopic(
        name: "health",
        summary: "The health of a node, and what to check",
        text: """
            'bandera cluster status' and 'bandera cluster top' show the health of every
            node, as seen by the node that answers:
              healthy      The node is reachable and keeps up with the log.
              lagging      It is far behind. Check its disk, load and network.
              snapshot N%  It is receiving a copy of the record store. Wait for it.
              disk full    It cannot store changes. Free disk space.
              no leader    It has no leader. Check that a majority of voters is running.
              unreachable  Check its process, its peer address and its certificate.
              unknown      It has not reported its state yet.
            """
    )

    private static let membership = HelpTopic(
        name: "membership",
        summary: "Voters and learners; adding and replacing nodes",
        text: """
            A voter counts for the quorum and can become the leader. A learner receives
            all data and serves clients, but does not vote.

            Every new node starts as a learner: 'bandera cluster add'. When it has caught
            up, 'bandera cluster promote' makes it a voter, or 'bandera cluster replace'
            exchanges it for another node. With --wait 5m, these commands wait for it.

            A node ID cannot be used again. A node that lost its disk needs a new ID.
            """
    )

    private static let quorum = HelpTopic(
        name: "quorum",
        summary: "How many nodes can fail",
        text: """
            A quorum is more than half of the voters. The cluster acknowledges a write
            when a quorum has it on disk. Electing a leader also requires a quorum.

              voters  quorum  failure tolerance
                   1       1                  0
                   2       2                  0
                   3       2                  1
                   4       3                  1
                   5       3                  2

            Without a quorum, writes and linearizable reads fail. SDKs continue with the
            flags that they last received. 'bandera cluster top' shows the tolerance.
            """
    )

    private static let revisions = HelpTopic(
        name: "revisions",
        summary: "Read consistency and concurrent changes",
        text: """
            A revision is the position of a change in the replicated log. By default, a
            node answers with the changes that it has applied, so a read can be stale.

              --at-least N     The answer includes all changes up to revision N.
              --linearizable   The answer includes all acknowledged changes.
              --if-revision N  A change fails if its object changed after revision N.

            'bandera flag history' lists the revisions of a flag, and
            'bandera flag rollback' restores one.
            """
    )

    private static let rules = HelpTopic(
        name: "rules",
        summary: "How to write conditions and rules",
        text: """
            A condition compares attributes of the user with values:
              email ends_with "@acme.com" and plan in PREMIUM, ENTERPRISE
              country not in MX, CO
              orders >= 10 and app_version >= 2.1.0
              city contains lima (ignore_case)
              segment beta

            Operators: in (or =), starts_with, ends_with, contains, matches, <, <=, >,
            >=, cidr, exists. Put 'not' before any of them. One of several values must
            match. A missing attribute matches nothing except 'not exists'.

            A rule is a condition with a result, and an ID if you want to name it:
              staff: email ends_with "@acme.com" -> on
              plan in FREE -> blue 20 %, red 80 %
            """
    )

    private static let roles = HelpTopic(
        name: "roles",
        summary: "The permissions of people and SDKs",
        text: """
            Each role for people includes the permissions of the roles above it:
              viewer              Read everything except members and tokens.
              developer           Create and edit drafts.
              release_manager     Change what users receive; release and roll back.
              organization_admin  Manage members, tokens, environments and companies.
              super_admin         Manage organizations and nodes.

            Roles for SDKs apply to one environment:
              server_sdk          Read flags and segments, evaluate, report usage.
              client_sdk          Receive evaluated values, report usage.

            'bandera whoami' shows your role.
            """
    )
}
