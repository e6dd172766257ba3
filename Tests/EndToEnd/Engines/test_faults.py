"""Seeded sends, erasures, expiries, restores and kills: each answer equals the model, fails, or declares its gap."""

import json
import os
import random
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pandas as pd
import pytest

from deployment import TRANSIENT, Tenant, eventually
from model import DIMENSIONS, FLAG, FLAGS, METRICS, as_rows, check_results, check_rows, seeded, units_of_query

SEED = int(os.environ.get("BANDERA_ENGINE_SEED", random.randrange(1 << 30)))
ROUNDS = int(os.environ.get("BANDERA_ENGINE_ROUNDS", 4))
DAY = 86_400_000
SIZE = 240


class ModeledTenant(Tenant):
    """A tenant with the rows that it must have. All of them fit into one page."""

    def __init__(self, cluster, chance):
        super().__init__(cluster, FLAGS)
        self.chance, self.days, self.sent, self.rows = chance, 30, 0, None
        self.erased = {"user": [], "company": []}
        # The rows that answers have shown, and those of them that no gap excuses, because the engine has them.
        self.shown, self.delivered = set(), set()
        self.add()

    def add(self):
        rows = seeded(SIZE, self.chance.randrange(1 << 30), users=60)
        rows.index += self.sent
        self.sent += SIZE
        rows["time"] -= rows.index % self.days * DAY
        # An erasure does not cover later events.
        time.sleep(0.002)
        rows.loc[rows[list(self.erased)].isin(self.erased).any(axis=1), "time"] = int(time.time() * 1000)
        self.spread(rows)
        self.rows = pd.concat([self.rows, rows])

    def erase_some(self, column, subjects):
        names = self.chance.sample(sorted(set(self.rows[column])), 2)
        self.erase(**{subjects: names})
        self.erased[column] += names
        self.rows = self.rows[~self.rows[column].isin(names)]

    def expire(self):
        self.days -= self.chance.randrange(1, 4)
        self.keep(days=self.days, discard=True)
        self.rows = self.rows[self.rows.time > time.time() * 1000 - self.days * DAY]

    def has_only_kept_rows(self):
        """Whether the engine has done all deletions. It deletes expired rows only by whole days."""
        kept = ", ".join(f"""'{{"n":{number}}}'""" for number in self.rows.index)
        oldest = int(time.time() * 1000) - self.days * DAY
        text = "metadata::text" if self.cluster.engine.storage == "postgresql" else "metadata"
        return not self.stored(f"{text} NOT IN ({kept}) AND NOT (time_ms BETWEEN {oldest - 2 * DAY} AND {oldest})")

    def judge_list(self, response):
        return self.judge_events(response.json()["events"], response.json()["gaps"])

    def judge_export(self, response):
        events = list(map(json.loads, response.text.splitlines()))
        return self.judge_events(events, json.loads(response.headers.get("Bandera-Gaps", "{}")))

    def judge_events(self, events, gaps):
        numbers = {event["metadata"]["n"] for event in events}
        assert not numbers - set(self.rows.index), "erased or expired events are shown"
        assert not self.delivered.intersection(self.rows.index) - numbers, gaps
        self.shown |= numbers
        if events:
            check_rows(as_rows(events), self.rows.loc[sorted(numbers)])
        missing = len(self.rows) - len(events)
        assert not gaps.get("lost")
        assert gaps.get("silent_nodes") or gaps.get("incidents") or missing <= gaps.get("undelivered", 0), (missing, gaps)
        return verdict(not missing, gaps)

    def judge_breakdown(self, response, metric, query):
        answer = response.json()
        if query["by"] == "company":
            assert {result["segment"] for result in answer["results"]} <= set(self.rows.company), "an erased company is shown"
        try:
            check_results(answer["results"], units_of_query(self.rows, **query), {metric: METRICS[metric]})
        except AssertionError:
            if not any(answer["gaps"].values()):
                raise
            return verdict(False, answer["gaps"])
        return verdict(True, answer["gaps"])


def verdict(is_equal, gaps):
    return "declared" if not is_equal else "equal despite a gap" if any(gaps.values()) else "exact"


def has_failed(response):
    if not response.ok and response.status_code not in TRANSIENT:
        assert response.json()["code"] == "engine_failed" or "partial=true" in response.text, response.text
    return not response.ok


class Scenario:
    def __init__(self, cluster):
        self.cluster, self.engine = cluster, cluster.engine
        # The number of queries depends on timing, and must not change the plan.
        self.chance, self.queries = random.Random(SEED), random.Random(SEED)
        self.verdicts = Counter()
        self.tenants = []
        self.begin_tenant()

    def begin_tenant(self):
        self.tenant = ModeledTenant(self.cluster, self.chance)
        self.tenants.append(self.tenant)

    def look(self, tenant):
        """Judges a list, an export and a breakdown, each from any node."""
        choice = self.queries.choice
        metric, query = choice(list(METRICS)), {"by": choice(DIMENSIONS)} | choice([{}, {"flag": FLAG}])
        questions = [
            ("usage-events", {"limit": 10_000}, tenant.judge_list),
            ("usage-events/export", {"partial": choice(["true", "false"])}, tenant.judge_export),
            ("breakdown", query | {"metrics": metric}, lambda response: tenant.judge_breakdown(response, metric, query)),
        ]
        nodes = [node.number - 1 for node in self.cluster.running()]
        tenant.catch_up()
        tenant.delivered = set(tenant.shown if self.engine.holders else ())
        with ThreadPoolExecutor() as pool:
            asked = [(pool.submit(tenant.ask, path, choice(nodes), **query), judge) for path, query, judge in questions]
        verdicts = ["failed" if has_failed(answer.result()) else judge(answer.result()) for answer, judge in asked]
        self.verdicts.update(verdicts)
        return set(verdicts)

    def send(self):
        self.tenant.add()

    def erase_users(self):
        self.tenant.erase_some("user", "users")

    def erase_companies(self):
        self.tenant.erase_some("company", "companies")

    def expire(self):
        self.tenant.expire()

    def kill_or_start_node(self):
        if not self.start_nodes():
            self.send()
            self.chance.choice(self.cluster.nodes).kill()

    def start_nodes(self):
        down = set(self.cluster.nodes) - set(self.cluster.running())
        self.cluster.revive(*down)
        return down

    def kill_or_start_server(self):
        if set(self.engine.holders) <= set(self.engine.processes):
            self.engine.kill(self.chance.choice(self.engine.holders))
            self.send()
        else:
            self.engine.start()

    def kill_any_server(self):
        """Also ZooKeeper, PgBouncer, or the last replica of a shard."""
        if self.engine.processes:
            self.engine.kill(self.chance.choice(sorted(self.engine.processes, key=str)))

    def heal(self, *accepted):
        self.engine.start()
        self.start_nodes()
        eventually(lambda: self.look(self.tenant) <= {"exact", *accepted})

    def restore(self):
        """The backup lacks events that the nodes still have, and has events that were erased since."""
        self.engine.back_up()
        self.send()
        self.erase_users()
        self.erase_companies()
        self.heal()
        self.engine.restore()
        self.tenant.shown.clear()
        self.heal("equal despite a gap")

    def play(self, is_harsh):
        steps = [self.erase_users, self.erase_companies, self.expire] + [self.send, self.kill_or_start_node] * 2
        if self.engine.holders:
            steps += [self.kill_or_start_server] * 2 + [self.kill_any_server] * is_harsh
        self.chance.shuffle(steps)
        for step in steps + [self.heal] + [self.restore] * bool(self.engine.holders):
            step()
            print(time.strftime("%X"), step.__name__, self.look(self.tenant))
        # An incident is declared for good, so it would excuse every later answer to this tenant.
        self.begin_tenant()


@pytest.mark.parametrize("store", ["embedded", "pgbouncer", "replicas", "chdb"])
def test_each_answer_is_equal_or_declares_its_gap(site, store):
    print(f"BANDERA_ENGINE_SEED={SEED}")
    cluster = site(store)
    cluster.start()
    scenario = Scenario(cluster)
    for number in range(ROUNDS):
        scenario.heal()
        scenario.play(is_harsh=number % 2)
    scenario.heal()
    for tenant in scenario.tenants:
        eventually(lambda: scenario.look(tenant) <= {"exact", "equal despite a gap"})
        eventually(lambda: store == "embedded" or tenant.has_only_kept_rows())
    print(dict(scenario.verdicts))
    assert scenario.verdicts["exact"] > 6 * ROUNDS
