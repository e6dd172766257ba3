/// The examples in the help of commands.
enum CommandExamples {
    /// The examples of a command that its help text lacks.
    static func lines(of path: [String], beside text: String) -> [String] {
        guard !path.isEmpty, !CommandPath(leading: path).isGroup else { return [] }
        let start = (["bandera"] + path).joined(separator: " ") + " "
        let shown: [Substring] = self.script.split(separator: "\n").filter { !$0.hasPrefix("+") }
        let commands: [String] = shown.map { String($0.drop { $0 != "b" }) }
        return commands.filter { "\($0) ".hasPrefix(start) && !text.contains("\($0)\n") }
    }

    /// A test runs these lines in order, with the ID of the latest change in place of 42.
    ///
    /// `+` only prepares a later line, and `@` is typed by a colleague. A line with `~` does not end, or needs other
    /// machines, so it is only parsed.
    static let script = """
        bandera whoami
        bandera version
        bandera explain rules
        bandera example load
        bandera example shop --url http://localhost:8080 --token-file shop.token
        bandera panel
        bandera organization put acme --name Acme --time-zone America/Bogota
        bandera organization list
        bandera organization budget --organization acme
        bandera environment put acme/staging
        bandera environment list
        bandera plan put TRIAL --name Trial
        bandera plan list
        bandera plan show PREMIUM
        bandera company put soylent --name Soylent --plan TRIAL
        bandera company import companies.csv
        bandera company list
        bandera company remove soylent
        bandera plan remove TRIAL
        bandera member put luis@acme.example --role release_manager
        bandera member invite eva@acme.example --role developer --name 'Eva Ruiz'
        bandera member list
        bandera member accounts
        bandera member sign-out eva@acme.example
        bandera member remove eva@acme.example
        bandera member erase eva@acme.example --confirm eva@acme.example
        bandera token create ci --role release_manager --expires 90d
        bandera token list
        bandera token revoke ci
        bandera flag create dark_mode --on
        bandera flag off dark_mode
        bandera undo
        bandera flag on dark_mode 25%
        bandera undo dark_mode
        bandera flag off dark_mode --company globex
        bandera flag remove-exception dark_mode --company globex
        bandera flag on dark_mode --company globex
        bandera flag list
        bandera flag get dark_mode
        bandera evaluate dark_mode --user ana --plan PREMIUM
        bandera flag explain dark_mode --user ana
        bandera flag update dark_mode --description 'A dark theme' --tag ui
        bandera flag rollout dark_mode 50
        bandera flag disable dark_mode
        bandera flag enable dark_mode
        bandera flag pause dark_mode
        bandera flag resume dark_mode
        bandera flag history dark_mode
        bandera flag override set dark_mode on --for company=hooli
        bandera flag diff dark_mode 42
        bandera flag override list dark_mode
        bandera flag rollback dark_mode --to 42
        bandera flag override remove dark_mode --for company=hooli
        bandera flag promote dark_mode --from production --to staging
        bandera environment diff staging production
        bandera flag clone dark_mode dark_charts
        bandera flag activate dark_charts
        bandera flag complete dark_charts
        bandera flag archive dark_charts
        bandera flag unarchive dark_charts
        + bandera flag archive dark_charts
        bandera flag delete dark_charts
        bandera flag emergency-rollback dark_mode --reason 'Text is unreadable'
        bandera subscriber list
        bandera subscriber reads new_search
        bandera alert list
        bandera alert acknowledge 42
        bandera flag reopen dark_mode
        bandera flag stale --days 30
        bandera flag references src --upload acme/shop --commit 4f2a9c1
        bandera flag scans list
        bandera flag removal-list
        bandera flag scans remove acme/shop
        bandera flag types --language typescript
        bandera segment add beta ana luis
        bandera segment add beta -f customers.csv
        bandera segment add partners --attribute company globex initech
        bandera segment put beta --rule 'email ends_with "@acme.com"'
        bandera segment exclude beta eva
        bandera segment get beta
        bandera segment list
        bandera segment remove beta luis
        bandera segment remove partners
        + bandera flag create quick_pay
        bandera release plan save weekly --steps '5%:1d, 50%:7d, 100%'
        bandera release plan list
        bandera release preview quick_pay --plan weekly
        bandera release plan remove weekly
        bandera release start quick_pay --turn-on --steps '5%:1h, 25%:1h, 100%'
        bandera release list
        bandera release show quick_pay
        bandera release pause quick_pay
        bandera release resume quick_pay
        bandera release skip quick_pay
        + bandera flag emergency-rollback quick_pay --reason 'Payments fail'
        bandera release retry quick_pay
        bandera release abort quick_pay
        + bandera release start quick_pay --steps '50%:approvals=1, 100%'
        @ bandera release approve quick_pay
        bandera release wait quick_pay
        + bandera flag create new_cart
        bandera release start new_cart --turn-on
        bandera release guardrails new_cart --guardrail 'error_rate max=1% off_for_company'
        + bandera flag off quick_pay --at 2d
        bandera schedule list
        bandera schedule show 42
        bandera schedule move 42 --at 3d
        @ bandera schedule take-over 42
        bandera schedule cancel 42
        + bandera flag off quick_pay --propose
        bandera proposal list
        bandera proposal show 42
        @ bandera proposal comment 42 'Support knows about it'
        @ bandera proposal approve 42
        + bandera flag on quick_pay --propose
        @ bandera proposal take-over 42
        bandera proposal reject 42 --reason 'Not before Monday'
        bandera metric save purchases 'count(purchase)'
        bandera metric list
        bandera experiment plan --goal conversion --baseline 5% --effect 10%
        + bandera flag create one_click --on --rollout 0
        bandera experiment start one_click --goal conversion
        bandera experiment list
        bandera experiment show one_click
        bandera experiment stop one_click --winner on
        bandera experiment create-group checkout_tests --slots 2
        bandera experiment create-holdout yearly_holdout --share 5
        bandera metric remove purchases
        bandera metrics dark_mode
        bandera usage query dark_mode --from 7d
        bandera overview
        bandera events keep --days 30
        bandera events list --flag dark_mode
        bandera events export --from 1d
        bandera events breakdown 'sum(purchase)' --by plan --flag one_click
        bandera events erase ana
        bandera audit --since 1d
        bandera history export --kind flag
        bandera history verify
        bandera history prune --older-than 365d --archive old-history
        bandera export
        bandera validate -f flags.yaml
        bandera diff -f flags.yaml
        bandera apply -f flags.yaml
        bandera import flagd flags.flagd.json
        bandera notification channel put releases --kind webhook --url https://hooks.example.com/bandera --new-secret
        bandera notification channel list
        bandera notification channel log releases
        bandera notification channel remove releases
        bandera notification status
        bandera notification log
        bandera environment remove acme/staging --confirm acme/staging
        + bandera organization put scratch
        bandera organization remove scratch --confirm scratch
        bandera cluster status
        bandera cluster health
        bandera cluster verify
        bandera cluster relays
        bandera cluster diagnose diagnosis.json
        bandera cluster transfer --to 2
        bandera cluster retention --history-days 400 --usage-days 30
        bandera cluster backup flags.backup
        bandera cluster verify-backup flags.backup
        bandera cluster list-backups .
        bandera certificates init --cluster flags --directory pki
        bandera certificates issue operator ana --directory pki
        bandera certificates renew --all --directory pki
        bandera certificates show pki/ca.pem
        bandera certificates revoked
        bandera drill list
        bandera man-pages man
        ~ bandera login https://flags.example.com
        ~ bandera logout
        ~ bandera flag watch
        ~ bandera events tail --flag dark_mode
        ~ bandera mcp
        ~ bandera demo
        ~ bandera node --config node.json
        ~ bandera relay --config relay.json
        ~ bandera probe --address 127.0.0.1:8080
        ~ bandera notification test operations
        ~ bandera notification channel test releases
        ~ bandera certificates revoke pki/operator-ana.pem
        ~ bandera drill run leader-kill --demo
        ~ bandera drill report
        ~ bandera cluster top
        ~ bandera cluster create --host mx.example.com --region MX
        ~ bandera cluster invite
        ~ bandera cluster join --host co.example.com --region CO
        ~ bandera cluster init
        ~ bandera cluster add --id 4 --region CL --peer-address cl.example.com:7401 --client-address cl.example.com:7400
        ~ bandera cluster promote 4
        ~ bandera cluster replace 3 4
        ~ bandera cluster remove 4
        ~ bandera cluster correct-time
        ~ bandera cluster finalize-upgrade
        ~ bandera cluster recover --config node.json
        ~ bandera cluster restore flags.backup --config node.json
        """
}
