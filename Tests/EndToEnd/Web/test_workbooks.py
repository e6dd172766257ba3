"""Excel workbooks that another program wrote, as lists of IDs and of companies."""

import io
import zipfile
from datetime import date

import pytest
from openpyxl import Workbook

from cluster import bandera, new_name

XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


def saved(book):
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def workbook(*rows):
    book = Workbook()
    for row in rows:
        book.active.append(row)
    return book


def add(organization, data, key):
    return organization.operator.post(f"{organization.environment}/segments/{key}/add", data=data, headers={"Content-Type": XLSX}, timeout=60)


def test_cells_are_read_as_they_are_shown(organization):
    book = workbook(["Clientes piloto"], [], ["Nombre", "ID"], ["Ana", 'a,"ñ"'], ["Luis", 123456789012], ["Eva", 7], [], ["Omar", 1.5])
    book.active["B6"].number_format = "00000"
    hidden = book.create_sheet("old", 0)
    hidden.append(["ID"])
    hidden.sheet_state = "hidden"
    book.create_sheet("empty", 0)
    answer = add(organization, saved(book), "shown")
    assert answer.json()["summary"] == "the new segment shown has 4 IDs: 4 added (column 'ID')"
    segment = bandera("segment", "get", "shown", "-e", f"{organization.name}/production")
    assert segment["included"] == ['a,"ñ"', "123456789012", "00007", "1.5"]


def test_companies_come_from_a_workbook(organization, tmp_path):
    workbook(["ID", "Name", "seats", "since"], ["globex", "Globex, S.A.", 40, date(2024, 3, 9)]).save(tmp_path / "companies.xlsx")
    bandera("company", "import", tmp_path / "companies.xlsx", "--organization", organization.name)
    (company,) = bandera("company", "list", "--organization", organization.name)["companies"]
    assert (company["name"], company["attributes"]) == ("Globex, S.A.", {"seats": 40, "since": "2024-03-09"})


def replacing(name, *pieces):
    """A workbook with other contents in one of its entries."""
    file = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(saved(workbook(["ID"], ["ana"])))) as old, zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as new:
        for entry in old.namelist():
            if entry != name:
                new.writestr(entry, old.read(entry))
            elif pieces:
                with new.open(entry, "w") as stream:
                    stream.writelines(pieces)
    return file.getvalue()


def with_cover():
    book = workbook(["ID"], ["ana"])
    book.create_sheet("cover", 0).append(["Exported on Monday"])
    return saved(book)


SHEET = "xl/worksheets/sheet1.xml"
REFUSED = {
    "unpacks to more than 128 MiB": lambda: replacing(SHEET, b"<a>", *[b"<b/>" + b" " * 500_000] * 280, b"</a>"),
    "damaged or incomplete": lambda: saved(workbook(["ID"], ["ana"]))[:-200],
    "damaged": lambda: replacing(SHEET, b'<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>'),
    "another format": lambda: replacing("xl/workbook.xml"),
    "format the column as text": lambda: saved(workbook(["ID"], [1234567890123456789])),
    "several sheets": with_cover,
    "no IDs": lambda: saved(workbook(["ID"])),
}


@pytest.mark.parametrize("cause", REFUSED)
def test_a_refusal_names_its_cause(organization, cause):
    answer = add(organization, REFUSED[cause](), new_name())
    assert answer.status_code == 400 and cause in answer.text
