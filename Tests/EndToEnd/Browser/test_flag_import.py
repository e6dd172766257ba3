"""Importing flags in the panel."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

SAMPLES = Path(__file__).parents[2] / "Programs/FuzzTests/Corpus/import"


def upload(reader, choice, pattern):
    reader.open("flags").press("Importar…")
    dialog = reader.page.locator("#flag-import")
    dialog.get_by_label("Sistema").select_option(choice)
    dialog.locator("[name=file]").set_input_files(sorted(SAMPLES.glob(pattern)))
    reader.press("Vista previa…")


def test_the_review_says_what_cannot_be_imported(tenant, reader):
    ana = reader(tenant.name, locale="es-MX")
    upload(ana, "unleash", "unleash-export.json")
    expect(ana.review).to_contain_text("new-search no se importa: archivo 1:4: los archivos no definen el segmento «4»")
    ana.check("flag-import-refused")
    upload(ana, "unleash", "unleash-*")
    expect(ana.review).to_contain_text("Exactos salvo para algunos contextos: 2")
    ana.check("flag-import")


@pytest.mark.parametrize("choice", ["launchdarkly", "unleash", "growthbook", "flagd 3"])
def test_an_edit_keeps_the_imported_rules(tenant, reader, choice):
    ana = reader(tenant.name, locale="es-MX")
    upload(ana, choice, f"{choice.split()[0]}-*")
    ana.confirm()
    for key in "new-search", "layout":
        before = tenant.flag(key)
        ana.open(f"flags/{key}").main.get_by_role("slider").fill("60")
        ana.press("Revisar y guardar")
        ana.confirm()
        after = tenant.flag(key)
        assert {name for name in before if after.get(name) != before[name]} <= {"rollout_percentage", "revision", "updated_at", "updated_by", "level"}
        assert after["rollout_percentage"] == 60
