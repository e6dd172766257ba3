"""A team's first day, from the first link to the report, with nothing but browsers and one connected service."""

import re
from datetime import date, datetime, timezone

import pytest
from playwright.sync_api import expect

from cluster import WEB_TOKEN, Client, bandera, new_name, wait_until
from credentials import LOCALHOST, accept_with_passkey, accept_with_password, invite
from observations import send, user

YEAR = date.today().year + 1
ANA, LUIS, KEY = "ana@nube.example", "luis@nube.example", "puntos"
COMPANIES = "id,name,plan,region\nc1,Peñalosa & Hijos,Premium,CO\nc2,Globex,Básico,MX\nc3,Andina,Premium,AR\n"

ENGLISH = r"\b(the|of|and|is|are|was|to|for|with|from|by|not|all|new|save|users?|proposal|release|approved)\b"
# Roles are shown by their IDs.
MACHINE_WORDS = r"\b(member|operator|token)/|\b(?!super_admin|organization_admin|release_manager)[a-z]+_[a-z]+\b"
# The prose of the open dialog, or else of the page.
PROSE = """() => {
    const root = [...document.querySelectorAll('dialog[open]')].pop() ?? document.body
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT), found = []
    while (texts.nextNode()) {
        const parent = texts.currentNode.parentElement
        if (parent.checkVisibility() && !parent.closest('code, pre, textarea')) found.push(texts.currentNode.data)
    }
    return found
}"""


class Service:
    """An application that has only what the panel shows: a token, and the address in the curl snippet."""

    def __init__(self, dialog, environment):
        self.http = Client(dialog.locator(".secret code").inner_text())
        for tab in dialog.locator(".snippets .tabs label").all():
            tab.click()
            expect(dialog.locator("[data-sdk]:visible")).to_have_attribute("data-sdk", tab.locator("input").input_value())
        self.address = re.search("curl '(.*?)'", dialog.locator("[data-sdk=HTTP] pre").text_content())[1]
        self.environment = f"/api/v1/environments/{environment}"
        self.visitor = 1

    def evaluate(self):
        body = {"context": {"targetingKey": f"visitor-{self.visitor}"}}
        return self.http.post(self.address, json=body).json().get("value")

    def waits_for(self, value):
        wait_until(lambda: self.evaluate() is value, 60)

    def finds_a_visitor_with_the_feature(self):
        while self.evaluate() is not True:
            self.visitor += 1
            assert self.visitor < 100

    def fails_with_the_feature(self):
        users = [user(f"user-{number}", KEY, "on", ["error"] * (number % 3 == 0)) for number in range(300)]
        send(self.http, self.environment, users + [user(f"other-{number}", KEY, "off") for number in range(300)])


class Day:
    """The browsers of an operator, an administrator and a release manager, in one language."""

    def __init__(self, reader, language, organization):
        self.language, self.organization, self.stations = language, organization, 0
        self.month = datetime.now(timezone.utc).month
        options = {"locale": {"en": "en-US", "es": "es-MX"}[language], "timezone_id": "America/Mexico_City"}
        self.operator, self.ana, self.luis = (reader(organization, None, LOCALHOST, **options) for _ in range(3))

    def say(self, english, spanish):
        return english if self.language == "en" else spanish

    def check(self, person, name):
        self.stations += 1
        person.check(f"first-day-{self.language}-{self.stations:02}-{name}")
        self.read(person)

    def read(self, person):
        """Fails at machine words, and at English in Spanish."""
        unwanted = re.compile(self.say(MACHINE_WORDS, f"{MACHINE_WORDS}|{ENGLISH}"))
        assert [text for text in person.page.evaluate(PROSE) if unwanted.search(text)] == []

    def follow(self, person, link):
        with person.page.expect_navigation():
            link.click()
        person.page.wait_for_selector("body.connected")
        self.read(person)

    def go(self, person, english, spanish, within="#sections"):
        """Follows the link whose name begins with these words."""
        name = re.compile(f"^{self.say(english, spanish)}")
        self.follow(person, person.page.locator(within).get_by_role("link", name=name).first)

    def confirm_and_leave(self, person, reason=""):
        """Confirms a change after which the panel opens another page."""
        with person.page.expect_navigation():
            person.confirm(reason)
        person.page.wait_for_selector("body.connected")

    def request_approval(self, reason):
        expect(self.ana.review).to_contain_text(self.say(f"Can approve: {LUIS}", f"Puede aprobar: {LUIS}"))
        verb = self.say("Request approval in production", "Solicitar aprobación en Producción")
        expect(self.ana.review.locator(".acts")).to_contain_text(verb)
        self.ana.confirm(reason)
        self.go(self.ana, "See the proposal", "Ver la propuesta", ".step")
        expect(self.ana.main.locator("#proposals")).to_contain_text(reason)

    def approve(self, reason):
        """Luis has the page Approvals open all day."""
        proposal = self.luis.main.locator("#proposals li", has_text=reason)
        proposal.get_by_role("button", name=self.say("Approve", "Aprobar")).click()
        expect(self.luis.review).to_be_visible()
        self.read(self.luis)
        self.luis.confirm()
        expect(self.ana.main.locator("#proposals")).to_have_count(0)

    def open_flag(self):
        self.go(self.ana, "Flags", "Flags")
        self.go(self.ana, KEY, KEY, "main")

    def create_organization(self, link):
        operator, say = self.operator, self.say
        operator.page.goto(link)
        operator.press(say("Sign in", "Entrar"))
        operator.page.wait_for_selector("body.connected")
        self.go(operator, "Organizations", "Organizaciones")
        operator.press(say("New organization", "Nueva organización"))
        form = operator.page.locator("#new-organization")
        for name, value in {"id": self.organization, "name": "Nube", "time_zone": "America/Bogota"}.items():
            form.locator(f"[name={name}]").fill(value)
        operator.press(say("Review", "Revisar"))
        expect(operator.review).to_contain_text("America/Bogota")
        self.read(operator)
        self.confirm_and_leave(operator)
        self.check(operator, "checklist")

        self.go(operator, "Set up environments", "Configura los entornos", "#first-steps")
        self.go(operator, "Edit", "Editar", "#environment-production")
        operator.main.get_by_label(say("Approvals", "Aprobaciones")).fill("1")
        operator.press(say("Review and save", "Revisar y guardar"))
        operator.confirm()

    def invite_colleagues(self):
        (for_ana,) = invite(self.operator, ANA, role="organization_admin")
        accept_with_passkey(self.ana, for_ana)
        expect(self.ana.main.locator("#first-steps h2")).to_contain_text(self.say("1 of 6", "1 de 6"))
        self.check(self.ana, "welcome")
        (for_luis,) = invite(self.ana, LUIS)
        accept_with_password(self.luis, for_luis)
        expect(self.ana.main.get_by_role("row", name=ANA)).to_contain_text("1 passkey")
        expect(self.ana.main.get_by_role("row", name=LUIS)).to_contain_text(self.say("password", "contraseña"))
        self.check(self.ana, "people")
        self.go(self.luis, "Approvals", "Aprobaciones")

    def import_companies(self):
        ana = self.ana
        self.go(ana, "Overview", "Resumen")
        self.go(ana, "Import your customers", "Importa tus clientes", "#first-steps")
        ana.page.locator("[commandfor=import][command=show-modal]").click()
        file = {"name": "clientes.csv", "mimeType": "text/csv", "buffer": COMPANIES.encode()}
        ana.page.locator("[name=file]").set_input_files(file)
        expect(ana.review.locator(".totals b")).to_have_text(["3", "0", "0", "0"])
        expect(ana.review.locator(".results")).to_contain_text("Básico")
        self.check(ana, "import")
        ana.confirm()
        self.go(ana, "Continue", "Continuar", ".step")
        expect(ana.main.get_by_role("row", name="Globex")).to_contain_text("Básico")

    def create_flag_in_staging(self):
        ana, say = self.ana, self.say
        self.go(ana, "Flags", "Flags")
        ana.page.locator(".where summary").click()
        self.go(ana, "Staging", "Staging", ".where")
        self.go(ana, "Create a flag", "Crea un flag", "#first-steps")
        ana.main.locator("[name=name]").fill("Puntos")
        ana.press(say("Create flag", "Crear flag"))
        ana.page.wait_for_url(f"**/flags/{KEY}*")
        ana.page.wait_for_selector("body.connected")
        self.check(ana, "draft")
        ana.main.get_by_role("slider").fill("100")
        ana.press(say("Review and save", "Revisar y guardar"))
        ana.confirm()
        expect(ana.main.locator("#step-7 summary")).to_contain_text("100")
        ana.main.get_by_role("switch").click()
        expect(ana.review).to_contain_text(say("Turn on in staging", "Encender en staging"))
        self.read(ana)
        ana.confirm()

    def connect(self, environment, value):
        ana, say = self.ana, self.say
        expect(ana.main.locator("#arrival")).to_contain_text(say("Waiting for", "Esperando"))
        ana.press(say("Create an SDK token", "Crear un token de SDK"))
        ana.confirm()
        service = Service(ana.review, f"{self.organization}/{environment}")
        service.waits_for(value)
        arrived = say("First evaluation arrived", "Llegó la primera evaluación")
        expect(ana.review.locator("live-arrival")).to_have_text(arrived, timeout=60_000)
        if environment == "staging":
            self.check(ana, "connected")
        ana.press(say("Continue", "Continuar"))
        return service

    def promote(self):
        self.go(self.ana, "Environments", "Entornos", "main")
        self.ana.main.locator("[name=include][value=rollout_percentage]").check()
        self.ana.press(self.say("Promote to production", "Promover a Producción"))
        expect(self.ana.review.locator(".deltas b")).to_have_text([KEY])
        self.check(self.ana, "promote")
        self.confirm_and_leave(self.ana)

    def schedule(self):
        ana, say = self.ana, self.say
        ana.main.get_by_role("switch").click()
        ana.review.get_by_role("radio", name=say("At…", "Más tarde…")).check()
        ana.review.get_by_label(say("Date and time", "Fecha y hora")).fill(f"{YEAR}-03-01T09:00")
        expect(ana.review).to_contain_text(say("At the scheduled time", "A la hora programada"))
        expect(ana.review).to_contain_text(say("100 % of users in 3 companies", "100 % de los usuarios en 3 empresas"))
        self.check(ana, "schedule")
        self.request_approval("campaña")
        expect(self.luis.main.locator("#proposals")).to_contain_text(f"{YEAR}, 09:00 (America/Bogota)")
        self.check(self.luis, "proposal")
        self.approve("campaña")
        self.go(ana, "Releases", "Lanzamientos")
        expect(ana.main.locator("#coming")).to_contain_text(f"{YEAR}, 09:00 (America/Bogota)")
        self.check(ana, "coming")
        ana.press(say("Cancel…", "Cancelar…"))
        ana.confirm("mejor hoy")

    def release_with_a_guardrail(self, service):
        ana, say = self.ana, self.say
        self.open_flag()
        self.go(ana, "Start a release", "Iniciar un lanzamiento", "main")
        ana.main.get_by_label(say("Custom", "Personalizado")).check()
        for index, percentage in enumerate(["50", "75"]):
            ana.main.locator("[name=rollout]").nth(index).fill(percentage)
        guards = ana.main.locator(".guards:visible")
        guards.locator("summary").click()
        guards.get_by_label(say("Metric or query", "Métrica o consulta")).fill("error_rate")
        guards.get_by_label(say("Limit", "Límite")).fill("1pp")
        self.read(ana)
        ana.press(say("Review and start", "Revisar e iniciar"))
        expect(ana.review).to_be_visible()
        self.check(ana, "release-review")
        self.request_approval("con cuidado")
        self.approve("con cuidado")
        self.go(ana, "Releases", "Lanzamientos")
        expect(ana.main.locator(".running header")).to_contain_text(say("Running, step 1", "En curso, paso 1"))
        self.check(ana, "release")
        service.finds_a_visitor_with_the_feature()
        service.fails_with_the_feature()
        expect(ana.main.locator(".running")).to_have_count(0, timeout=60_000)
        service.waits_for(False)
        self.go(ana, "Overview", "Resumen")
        expect(ana.main.locator(".todo")).to_contain_text(say("A guardrail was breached", "Se incumplió un guardrail"))
        self.check(ana, "overview")
        self.go(ana, "Details", "Detalles", ".todo")
        expect(ana.main.locator(".now")).to_contain_text(say("control group", "grupo de control"))

    def restore_and_roll_back(self, service):
        luis, say = self.luis, self.say
        self.open_flag()
        self.check(self.ana, "rolled-back")
        self.ana.main.get_by_role("button", name=say("Restore", "Restaurar")).first.click()
        self.request_approval("corregido")
        self.approve("corregido")
        service.finds_a_visitor_with_the_feature()
        luis.press(say("Emergency rollback", "Rollback de emergencia"))
        form = luis.page.locator("#emergency")
        form.locator("[name=key]").fill("pun")
        luis.page.get_by_role("option", name=KEY).click()
        form.locator("[name=_reason]").fill("incidente 42")
        self.check(luis, "emergency")
        self.follow(luis, form.get_by_role("button", name=say("Turn off everywhere now", "Apagar en todas partes ya")))
        expect(luis.main.locator(".now")).to_contain_text("incidente 42")
        service.waits_for(False)

    def read_report(self):
        self.go(self.ana, "Audit", "Auditoría")
        deeds = self.say(
            ["ran an emergency rollback", "started the release", "promoted", "imported", "created the organization"],
            ["hizo un rollback de emergencia", "inició el lanzamiento", "promovió", "importó", "creó la organización"],
        )
        expect(self.ana.main.locator(".entries section > ol > li > details > summary")).to_contain_text(deeds)
        self.check(self.ana, "audit")
        self.go(self.ana, "Report", "Informe")
        self.check(self.ana, "report")
        headline, incidents = self.ana.main.locator("h1").inner_text(), self.ana.main.locator(".lines").first.inner_text()
        # A new month starts with an empty report.
        if datetime.now(timezone.utc).month == self.month:
            assert headline == self.say("1 feature was released. 1 was rolled back.", "1 función se lanzó. 1 se revirtió.")
            assert "incidente 42" in incidents


@pytest.fixture
def organization():
    """The ID of an organization that the test creates."""
    name = new_name()
    yield name
    Client(WEB_TOKEN).delete(f"/api/v1/organizations/{name}", params={"confirm": name})


@pytest.mark.parametrize("language", ["en", "es"])
def test_a_team_gets_through_its_first_day(organization, reader, language):
    day = Day(reader, language, organization)
    day.create_organization(bandera("panel", "--url", LOCALHOST)["link"])
    day.invite_colleagues()
    day.import_companies()
    day.create_flag_in_staging()
    day.connect("staging", True)
    day.promote()
    service = day.connect("production", False)
    day.schedule()
    day.release_with_a_guardrail(service)
    day.restore_and_roll_back(service)
    day.read_report()
