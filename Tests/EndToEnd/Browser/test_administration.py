"""Plans, companies, organizations and the audit log."""

import json
import subprocess

from playwright.sync_api import expect

from cluster import new_name
from panel import AWKWARD


def put(tenant, path, **fields):
    tenant.operator.change("PUT", f"{tenant.path}/{path}", fields)


def fill(form, **fields):
    for name, value in fields.items():
        form.locator(f"[name={name}]").fill(value)


def download(person, name):
    with person.page.expect_download() as started:
        person.page.get_by_role("link", name=name).last.click()
    return started.value.path()


def upload(person, data):
    person.page.locator("[commandfor=import][command=show-modal]").click()
    person.page.locator("[name=file]").set_input_files({"name": "a.csv", "mimeType": "text/csv", "buffer": data})


def test_a_plan_gets_features_and_a_company_an_exception(tenant, reader):
    tenant.create_flag("reports", rollout_percentage=25, tags=["Selling"])
    tenant.create_flag("sso", target_plans=["OTHER"])
    ana = reader(tenant.name).open("plans")
    ana.press("New plan")
    fill(ana.page.locator("#new-plan"), id="GOLD", name=AWKWARD)
    ana.press("Review")
    ana.confirm()
    put(tenant, "companies/globex", name=AWKWARD, plan="GOLD", attributes={"a=b": AWKWARD})
    cells = ana.main.locator(".gives")
    expect(cells).to_have_text(["off", "25 %"])
    ana.main.locator("[data-select=column]").check()
    ana.check("plans-selected")
    ana.press("Always")
    expect(ana.review).to_contain_text("1 company")
    ana.confirm()
    expect(cells).to_have_text(["Always", "Always"])

    ana.open("companies/globex").main.locator("[value='sso globex']").check()
    ana.press("Never")
    ana.confirm()
    expect(cells).to_have_text(["Never", "Always plan"])
    ana.check("company")
    fill(ana.main, region="MX")
    ana.press("Review and save")
    expect(ana.review.locator(".deltas li")).to_have_text(["RegionMexico"])
    ana.confirm()
    expect(ana.open("companies?flag=sso").main).to_contain_text("No company matches")
    ana.open("plans/GOLD").press("Remove")
    expect(ana.review).to_contain_text("Assign another plan first")
    for path, after in [("companies/globex", "Add your customers"), ("plans/GOLD", "Create the first plan")]:
        ana.open(path).press("Remove")
        ana.confirm()
        expect(ana.main).to_contain_text(after)


def test_the_matrix_agrees_with_the_order_of_evaluation(tenant, reader):
    put(tenant, "plans/FREE")
    always = {"level": "plan", "subject": "FREE", "variation": "on"}
    tenant.create_flag("a", target_plans=["GOLD"])
    tenant.create_flag("b", prerequisites=[{"flag": "a", "variations": ["on"]}])
    tenant.create_flag("c", enabled=False, overrides=[always])
    tenant.create_flag("d", overrides=[{"level": "organization", "variation": "off", "locked": True}, always])
    tenant.create_flag("e", target_roles=["ADMIN"])
    tenant.create_flag("f", prerequisites=[{"flag": "e", "variations": ["on"]}], overrides=[always])
    assert download(reader(tenant.name).open("plans"), "Download CSV").read_text().splitlines()[1:] == [
        "a,off",
        "b,off",
        "c,off (“Always” is inactive)",
        "d,Never (“Always” is inactive)",
        "e,100\xa0% (of the audience)",
        "f,Always (with prerequisites)",
    ]


def test_an_import_matches_columns_and_skips_rows_with_errors(tenant, reader):
    put(tenant, "plans/BASIC", name="Básico")
    rows = ["cliente;razón social;paquete", "x;=1+1;", "y;<img data-injected>;oro"]
    rows += [f"c{number:03};Peña {number};basico" for number in range(130)]
    ana = reader(tenant.name, locale="es-MX").open("companies")
    upload(ana, "\r\n".join(rows).encode("cp1252"))
    expect(ana.review).to_contain_text("Importa una columna como ID")
    ana.review.get_by_label("cliente").select_option("id")
    ana.review.get_by_label("paquete").select_option("plan")
    ana.press("Actualizar la vista previa")
    expect(ana.review).to_contain_text("El plan 'oro' no existe")
    ana.check("import")
    assert "2,x,'=1+1," in download(ana, "filas con errores").read_text()
    ana.confirm()
    expect(ana.open("companies?page=3").main).to_contain_text("101–130 de 130")
    ana.main.locator("[name=q]").fill("pena 129")
    expect(ana.main.locator("tbody tr")).to_have_count(1)
    upload(ana, download(ana, "Descargar CSV").read_bytes())
    expect(ana.review.locator(".totals b")).to_have_text(["0", "0", "1", "0"])


def test_an_import_shows_the_type_of_each_column(tenant, reader):
    ana = reader(tenant.name, locale="es-MX").open("companies")
    upload(ana, b"id,app,precio\na,2.10,$12.50\nb,2.1,(3.00)\n")
    expect(ana.review.locator(".map td:last-child")).to_have_text(["texto", "texto", "número"])
    expect(ana.review).to_contain_text("'2.10' y '2.1' parecen versiones")
    ana.check("import")


def test_an_organization_is_created_changed_and_removed(tenant, reader):
    name = new_name()
    ana = reader(tenant.name).open("organizations")
    ana.press("New organization")
    fill(ana.page.locator("#new-organization"), id=name, name=AWKWARD, time_zone="America/Bogota")
    ana.press("Review")
    ana.confirm()
    ana.root = f"/panel/{name}/staging"
    for origins in ["https://Shop.example/", ""]:
        fill(ana.open("organizations/environment").main, web_origins=origins)
        ana.press("Review and save")
        expect(ana.review.locator("ins" if origins else "del")).to_have_text("https://shop.example")
        ana.confirm()
    ana.press("Remove")
    ana.confirm(typed=f"{name}/staging")
    expect(ana.main.locator("#environments tbody tr")).to_have_count(1)
    ana.root = f"/panel/{name}/production"
    fill(ana.open("organizations/edit").main, companies="5")
    ana.check("organization-edit")
    ana.press("Review and save")
    ana.confirm()
    expect(ana.open("organizations").main).to_contain_text("0 / 5")
    ana.open("organizations/edit").press("Remove")
    ana.confirm(typed=name)
    expect(ana.main.locator("#organizations")).not_to_contain_text(name)


def test_the_audit_log_is_live_undoes_and_verifies(tenant, reader):
    tenant.create_flag("search", rollout_percentage=10)
    ana = reader(tenant.name).open("audit")
    revision = tenant.change_flag("search", rollout_percentage=25)
    tenant.change_flag("search", name=AWKWARD)
    entries = ana.main.locator(".entries li")
    expect(entries.nth(1)).to_contain_text("changed the percentage of search")
    entries.nth(1).locator("summary").click()
    ana.check("audit-entry")
    ana.press("Undo")
    ana.confirm("too early")
    assert (tenant.flag("search")["rollout_percentage"], tenant.flag("search")["name"]) == (10, AWKWARD)
    ana.main.get_by_text("Export").click()
    export = download(ana, "JSON")
    subprocess.run(["bandera", "history", "verify", "--file", export], check=True)
    for text, found in [("EARLY", "too early"), (f"r{revision}", "changed the percentage")]:
        ana.main.locator("[name=q]").fill(text)
        expect(entries.first).to_contain_text(found)
    expect(entries).to_have_count(1)
    ana.press("Verify")
    expect(ana.review).to_contain_text(json.loads(export.read_text().splitlines()[-1])["hash"])


def test_an_entry_that_was_changed_again_is_not_undone(tenant, reader):
    tenant.create_flag("search", rollout_percentage=10)
    revision = tenant.change_flag("search", rollout_percentage=25)
    tenant.change_flag("search", rollout_percentage=50)
    ana = reader(tenant.name).open(f"audit?q=r{revision}")
    ana.main.locator(".entries summary").click()
    ana.press("Undo")
    expect(ana.review).to_contain_text("changed again since")
