"""Experiments and guardrails."""

from playwright.sync_api import expect

from observations import send, user
from panel import AWKWARD, SHOTS

PHONE = {"viewport": {"width": 390, "height": 844}, "locale": "es-CO", "color_scheme": "dark"}


def start(tenant, key, **plan):
    """Starts an experiment on a new flag with three variations, and returns the path of its page."""
    variations = [{"name": name, "value": name} for name in ["off", "on", "short"]]
    tenant.create_flag(key, variations=variations, on_variation="on", off_variation="off", rollout_percentage=0)
    plan = {"goal": {"event": "conversion"}} | plan
    return f"experiments/{tenant.operator.change('POST', f'{tenant.flags}/{key}/experiment', plan)['revision']}"


def report(tenant, key, size, event="conversion", **percentages):
    """Reports `size` users per variation; the given percentage of them has the event."""
    units = [
        user(f"{variant}-{number}", key, variant, [event] * (number % 100 < percentage))
        for number in range(size)
        for variant, percentage in percentages.items()
    ]
    send(tenant.client(), tenant.environment, units)


def test_an_experiment_from_its_plan_to_a_release(tenant, reader):
    tenant.create_flag("checkout")
    ana = reader(tenant.name, tenant.member("ana", "release_manager")).open("experiments/new")
    ana.check("experiment-flag")
    ana.main.get_by_role("link", name="checkout").click()
    ana.page.wait_for_selector("body.connected #effect")
    ana.main.get_by_label("Current value").fill("12")
    expect(ana.main.locator("#effect")).to_contain_text("write it like 2%")
    ana.main.get_by_text("For statisticians", exact=True).click()
    fields = {"hypothesis": AWKWARD, "baseline": "12%", "traffic": "2000", "days": "0", "window": "1s"}
    for name, value in fields.items():
        ana.main.locator(f"[name={name}]").fill(value)
    ana.main.locator(".guards summary").click()
    for name, value in {"guardrail": "error_rate", "limit": "5pp"}.items():
        ana.main.locator(f".guards .repeated [name={name}]").fill(value)
    expect(ana.main.locator("#effect")).to_contain_text("That takes")
    ana.check("experiment-form")
    ana.press("Review and start")
    expect(ana.review).to_contain_text("from 12 % to 13.2 %")
    # The salt and the phase contain the revision, which moves on between the review and the commit.
    tenant.create_flag("other")
    ana.confirm()
    expect(ana.main.locator("h1")).to_contain_text("No exposures")

    report(tenant, "checkout", 1500, off=12, on=22)
    report(tenant, "checkout", 1500, "error", off=4, on=4)
    expect(ana.main.locator("h1")).to_contain_text("You can decide now")
    expect(ana.main.locator(".forest circle")).to_have_count(2)
    expect(ana.main.locator("h1")).to_contain_text("“New version” is better")
    expect(ana.main.locator(".crowd").first).to_contain_text("1,500 users")
    ana.check("experiment")
    ana.page.pdf(path=SHOTS / "experiment.pdf", prefer_css_page_size=True)
    expect(ana.main.get_by_text("p, Welch")).to_be_visible()

    ana.main.get_by_role("link", name="Release “New version”").click()
    ana.page.wait_for_selector("body.connected .guards")
    ana.press("Review and start")
    expect(ana.review).to_contain_text("at most 5 points above")
    tenant.change_flag("other", name="Other")
    ana.confirm()
    expect(ana.main.locator(".running")).to_contain_text("no exposures reported")
    assert tenant.flag("checkout")["rollout_percentage"] == 5


def test_a_winner_among_three_waits_for_approval(tenant, reader):
    page = start(tenant, "layout")
    report(tenant, "layout", 600, off=30, on=12, short=50)
    tenant.operator.change("PUT", tenant.environment, {"approvals": 1})
    luis = reader(tenant.name, tenant.member("luis", "release_manager"), **PHONE).open(page)
    expect(luis.main.locator(".forest td.r")).to_have_text(["peor", "mejor"])
    luis.check("experiment-phone")

    ana = reader(tenant.name, tenant.member("ana", "release_manager")).open("flags/layout")
    ana.main.locator("#notices").get_by_role("link", name="experiment").click()
    ana.page.wait_for_selector("body.connected #verdict")
    ana.press("“short” for everybody")
    ana.confirm()
    expect(luis.open("approvals").main.locator("#proposals")).to_contain_text("entregar short")
    luis.press("Aprobar")
    luis.confirm()
    expect(ana.open("experiments").main).to_contain_text("Chosen: short")
    assert tenant.flag("layout")["on_variation"] == "short"
    expect(ana.open("audit?kind=experiment").main).to_contain_text("chose short as the winner of layout")
    assert reader().page.goto(f"/panel/acme/production/{page}").status == 404


def test_a_broken_split_warns_and_shows_no_winner(tenant, reader):
    ana = reader(tenant.name).open(start(tenant, "layout"))
    report(tenant, "layout", 400, off=20, on=60)
    expect(ana.main.locator("#decisions")).to_contain_text("nothing was stopped")
    expect(ana.main.locator("h1")).to_contain_text("The split is broken")
    expect(ana.main.locator(".better, .moves .go")).to_have_count(0)
    ana.press("Stop without a winner")
    ana.confirm()
    expect(ana.main.locator(".moves")).to_have_count(0)
    assert tenant.flag("layout")["rollout_percentage"] == 0
    expect(ana.open("alerts").main).to_contain_text("Warning about layout")


def test_a_bandit_shows_its_traffic(tenant, reader):
    ana = reader(tenant.name).open(start(tenant, "banner", bandit={"period_seconds": 1, "floor": 0.05}, window_seconds=1))
    report(tenant, "banner", 300, off=10, on=12, short=40)
    expect(ana.main.locator("#days tbody tr").first.locator("td")).to_have_text(["5 %", "5 %", "90 %"])
    ana.check("experiment-bandit")


def test_a_guardrail_pauses_a_release(tenant, reader):
    tenant.create_flag("search", rollout_percentage=50)
    ana = reader(tenant.name, locale="es-MX").open("releases/new?flag=search")
    guards = ana.main.locator(".guards:visible")
    guards.get_by_label("Errores por encima de").fill("")
    guards.locator("summary").click()
    guards.get_by_label("Métrica o consulta").fill("error_rate")
    guards.get_by_label("Límite").fill("1")
    guards.get_by_label("Si se incumple").select_option("pause")
    ana.press("Revisar e iniciar")
    expect(ana.problem).to_contain_text("1 no es un cambio de error_rate")
    guards.get_by_label("Límite").fill("0,5 pp")
    ana.press("Revisar e iniciar")
    ana.confirm()
    report(tenant, "search", 500, "error", off=3, on=30)
    expect(ana.main.locator(".guarded .log")).to_contain_text("Se pausó el lanzamiento")
    expect(ana.main.locator(".meters .bad")).to_contain_text("ahora +27 puntos")
    expect(ana.main.locator(".running .plot text.mark").first).to_have_text("50 %")
    ana.check("state-guardrail")
    ana.open("alerts").main.get_by_role("link", name="Un guardrail pausó el lanzamiento de search").click()
    expect(ana.main.locator(".now")).to_contain_text("Se midió 30 %")
    ana.main.get_by_role("link", name="Informe completo").click()
    expect(ana.main.locator("h1")).to_contain_text("Se incumplió un guardrail")
