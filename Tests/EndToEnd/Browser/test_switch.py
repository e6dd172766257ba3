"""The switch's groups and exceptions, in Spanish. Served values are the judge."""

import pytest
from playwright.sync_api import expect

from cluster import Client

KEY = "crm_advanced_features"
PILOT = {"plan": "PREMIUM", "role": "ADMIN", "region": "MX", "company": "cafe"}


def enter(person, label, text):
    field = person.review.locator(f".chips input[aria-label={label}]")
    field.fill(text)
    field.press("Enter")


@pytest.mark.parametrize("width", [1440, 390])
def test_a_pilot_is_widened_and_one_company_is_stopped(tenant, reader, width):
    for path, name in {"plans/PREMIUM": "Premium", "plans/ENTERPRISE": "Enterprise", "companies/bank": "Banco Andino"}.items():
        tenant.operator.change("PUT", f"{tenant.path}/{path}", {"name": name})
    tenant.operator.change("POST", tenant.flags, {"key": KEY})
    service = Client(tenant.create_token({"id": "shop", "role": "server_sdk", "environment": "production"}))

    def holders(**fields):
        tenant.flag(KEY)
        contexts = [PILOT | fields | {"targetingKey": f"u{number}"} for number in range(60)]
        path = f"/ofrep/v1/evaluate/flags/{KEY}"
        return {one["targetingKey"] for one in contexts if service.post(path, json={"context": one}).json()["value"]}

    def save(result, name, reason=""):
        expect(ana.review.locator("p[data-result]")).to_contain_text(result)
        ana.check(f"switch-{name}-{width}")
        ana.confirm(reason)

    ana = reader(tenant.name, locale="es-MX", viewport={"width": width, "height": 900}).open(f"flags/{KEY}")
    rows = ana.main.locator("#recipients li")
    ana.main.get_by_role("switch").click()
    ana.review.get_by_text("Algunos usuarios").click()
    for label, text in {"Planes": "Premium, Enterprise", "Roles": "ADMIN, MANAGER", "Regiones": "MX, CO, AR"}.items():
        enter(ana, label, text)
    ana.review.get_by_label("Porcentaje").fill("10")
    save("10 % de los usuarios con plan Premium, Enterprise y rol ADMIN, MANAGER y región MX, CO, AR", "pilot")
    first = holders()
    assert 0 < len(first) < 15 and not holders(plan="FREE")

    rows.get_by_role("button", name="Cambiar porcentaje…").click()
    ana.review.get_by_label("Porcentaje").fill("50")
    save("(ahora: 10 %)", "wider")
    assert first < holders() and not holders(region="PE")

    ana.press("Encender para…")
    ana.review.get_by_text("Todos", exact=True).click()
    save("estará encendido para todos", "everybody")
    assert len(holders()) == len(holders(plan="FREE")) == 60

    ana.press("Apagar para…")
    enter(ana, "Empresas", "Banco Andino")
    save("estará apagado para la empresa Banco Andino", "exception", reason="P1 1234")
    assert not holders(company="bank") and len(holders()) == 60
    expect(rows).to_contain_text(["P1 1234", "Encendido para todos"])
    ana.check(f"switch-rows-{width}")

    rows.get_by_role("button", name="Quitar…").click()
    save("ya no estará apagado para la empresa Banco Andino", "removal")
    assert len(holders(company="bank")) == 60
    expect(rows).to_have_count(1)


def test_a_long_exception_and_a_pilot_end_in_their_rows(tenant, reader):
    tenant.create_flag(KEY, rollout_percentage=10)
    for request in {"on": True, "condition": "beta = yes"}, {"on": False, "users": [f"u{n}" for n in range(300)]}:
        tenant.operator.change("POST", f"{tenant.flags}/{KEY}/switch", request)
    ana = reader(tenant.name).open(f"flags/{KEY}")
    rows = ana.main.locator("#recipients li")
    rows.get_by_role("button", name="Remove…").click()
    ana.confirm()
    expect(rows).to_have_count(2)
    rows.filter(has_text="beta").get_by_role("button", name="Change percentage…").click()
    ana.review.get_by_label("Percentage").fill("0")
    expect(ana.review).to_contain_text("now:")
    ana.confirm()
    expect(rows).to_have_count(1)


def test_a_group_takes_the_flag_from_all_others_now_despite_a_schedule(tenant, reader):
    tenant.create_flag(KEY, rollout_percentage=100)
    later = {"on": False, "companies": ["bank"], "at": "3h"}
    tenant.operator.change("POST", f"{tenant.flags}/{KEY}/switch", later)
    ana = reader(tenant.name, locale="es-MX").open(f"flags/{KEY}")
    expect(ana.main.get_by_role("button", name="Encender de nuevo")).to_have_count(0)
    ana.press("Encender para…")
    expect(ana.review.get_by_role("radio", name="Ahora")).to_be_checked()
    enter(ana, "Roles", "ADMIN")
    ana.review.get_by_label("Quitárselo a los demás").check()
    expect(ana.review.locator("p[data-result]")).to_contain_text("(ahora: todos)")
    ana.confirm()
    assert tenant.flag(KEY)["target_roles"] == ["ADMIN"]


@pytest.mark.parametrize("stored, saved", [(None, [2.1, "2.10", "2.10.0"]), ([2.1], [2.1])])
def test_the_editor_reads_a_version_like_a_condition_and_keeps_a_stored_one(tenant, reader, stored, saved):
    clause = {"attribute": "app_version", "operator": "in", "values": stored}
    tenant.create_flag(KEY, rules=[{"id": "old", "clauses": [clause], "serve": {"variation": "on"}}] if stored else [])
    ana = reader(tenant.name).open(f"flags/{KEY}/edit")
    if not stored:
        ana.main.get_by_role("button", name="Rule", exact=True).click()
        ana.main.get_by_role("combobox", name="Attribute", exact=True).fill("app_version")
        ana.main.locator(".clauses .chips input").fill("2.10")
        ana.page.keyboard.press("Enter")
        ana.press("Review and save")
        ana.confirm()
        ana.open(f"flags/{KEY}/edit")
    ana.main.get_by_role("button", name="Rule", exact=True).click()
    ana.main.locator(".clauses .chips input").last.fill("PRO")
    ana.page.keyboard.press("Enter")
    ana.press("Review and save")
    ana.confirm()
    assert tenant.flag(KEY)["rules"][0]["clauses"][0]["values"] == saved
