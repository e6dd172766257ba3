"""The relays on the cluster page."""

from playwright.sync_api import expect

from cluster import wait_until
from keeping import Keeper
from relayed import Relay, cluster_for_relays


def test_the_cluster_page_lists_a_sidecar(reader, tmp_path):
    with cluster_for_relays(tmp_path, 1) as cluster:
        shop = Keeper(cluster)
        with Relay(cluster, shop, 1) as relay:
            wait_until(lambda: shop.operator.get("/api/v1/cluster/relays").json()["relays"], 30)
            for locale, heading in (("en-US", "Subscribers"), ("es-MX", "Suscriptores")):
                ana = reader(shop.name, cluster.http.token, f"http://{shop.nodes[0]}", locale=locale).open("cluster")
                table = ana.main.locator("[aria-labelledby=relays] table")
                expect(table.locator("thead")).to_contain_text(heading)
                expect(table.locator("tbody th")).to_have_text([relay.name])
                expect(table.locator("tbody td")).to_contain_text([f"{shop.name}/production", "sidecar"])
                ana.check(f"cluster-relays-{locale}")
