"""Excel workbooks that another program wrote, as lists of IDs and of companies."""

import io
import zipfile
from datetime import date

import pytest
from openpyxl import Workbook
from openpyxl.styles import Font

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
    assert answer.json()["summary"] == """the new segment shown has 4 IDs: 4 added (sheet 'Sheet', column 'ID': a,"ñ" … 1.5)"""
    assert included(organization, "shown") == ['a,"ñ"', "123456789012", "00007", "1.5"]


def included(organization, key):
    return bandera("segment", "get", key, "-e", f"{organization.name}/production")["included"]


def test_only_the_visible_rows_of_the_open_sheet_count(organization):
    book = workbook(["ID"], ["everybody"])
    pilot = book.create_sheet("Pilot")
    for row in (["ID", "Beta"], ["ana", "yes"], ["luis", "no"], ["eva", "yes"]):
        pilot.append(row)
    pilot.row_dimensions[3].hidden = True
    book.active = pilot
    answer = add(organization, saved(book), "pilot").json()
    assert "(sheet 'Pilot', column 'ID': ana, eva)" in answer["summary"]
    assert any("hidden rows were left out: 1" in warning for warning in answer["warnings"])
    assert any("has such a table too" in warning for warning in answer["warnings"])
    assert included(organization, "pilot") == ["ana", "eva"]


def test_a_hidden_column_is_not_taken_unasked(organization):
    book = workbook(["ID", "Customer ID"], ["old", "new"])
    book.active.column_dimensions["A"].hidden = True
    assert "the column 'ID' is hidden" in add(organization, saved(book), "columns").json()["detail"]


def test_a_code_keeps_the_text_of_its_format(organization):
    shown = {'"C-"0000': "C-1234", r"00\-000": "01-234", '"U"General': "U1234", "#,##0": "1234", '0" kg"': "1234", '"$"0': "1234"}
    shown |= {"[$-409]00000": "01234", "00000;-00000": "01234", '"u-"@': "u-1234", "[$€-407]0": "1234"}
    shown |= {"000 000": "001 234", "00000_)": "01234", '"USD "0': "1234", "# ##0": "1234"}
    shown |= {'"C-"######': "C-1234", '0"-A"': "1234-A", '"+"0': "+1234", "##-##": "12-34", "+0;-0": "1234"}
    for pattern, text in shown.items():
        book, key = workbook(["ID"], [1234]), new_name()
        book.active["A2"].number_format = pattern
        add(organization, saved(book), key)
        assert included(organization, key) == [text]


def test_companies_come_from_a_workbook(organization, tmp_path):
    book = workbook(["ID", "Name", "seats", "since"], ["globex", "Globex, S.A.", 40, date(2024, 3, 9)])
    book.create_sheet("cover", 0).append(["Exported on Monday"])
    book.save(tmp_path / "companies.xlsx")
    bandera("company", "import", tmp_path / "companies.xlsx", "--organization", organization.name)
    (company,) = bandera("company", "list", "--organization", organization.name)["companies"]
    assert (company["name"], company["attributes"]) == ("Globex, S.A.", {"seats": 40, "since": "2024-03-09"})


def test_a_row_of_totals_is_no_id(organization):
    book = workbook(["ID", "a", "b"], [7, 1, "=SUM(A2:B2)"], [8, 1, "=SUM(A3:B3)"], ["=SUBTOTAL(103,A2:A3)"])
    assert any("were left out: 4" in warning for warning in add(organization, saved(book), "total").json()["warnings"])
    assert included(organization, "total") == ["7", "8"]


def test_a_row_below_the_total_is_named(organization):
    book = workbook(["ID"], [7], [8], ["=COUNT(A2:A3)"], [], ["Internal"])
    assert any("row 6" in warning for warning in add(organization, saved(book), "note").json()["warnings"])


def test_subtotals_are_no_ids(organization):
    rows = [7, "MX"], [8, "MX"], ["=SUBTOTAL(3,A2:A3)", "MX Count"], [9, "CO"], ["=SUBTOTAL(3,A5:A5)"], ["=AVERAGE(A$2:A$5)"]
    assert any("4, 6, 7" in warning for warning in add(organization, saved(workbook(["ID", "region"], *rows)), "sub").json()["warnings"])
    assert included(organization, "sub") == ["7", "8", "9"]


def test_the_heading_of_a_section_is_refused(organization):
    book = workbook(["ID", "name"], ["Mexico"], [7, "Ana"])
    book.active.merge_cells("A2:B2")
    assert "row 2: its cells are merged" in add(organization, saved(book), "section").json()["detail"]


def test_struck_rows_are_named(organization):
    book = workbook(["ID"], [7], [8])
    book.active["A3"].font = Font(strike=True)
    assert any("first in row 3" in warning for warning in add(organization, saved(book), "struck").json()["warnings"])


def test_numbers_count_as_they_are_shown(organization, tmp_path):
    book = workbook(["ID", "app version", "seats"], ["a", 2.1, "1.200"], ["b", 2.25, 40])
    book.active["B2"].number_format = "0.00"
    book.save(tmp_path / "companies.xlsx")
    command = "company", "import", tmp_path / "companies.xlsx", "--organization", organization.name
    bandera(*command, "--decimal-sign", "comma")
    company = bandera("company", "list", "--organization", organization.name)["companies"][0]
    assert company["attributes"] == {"app version": "2.10", "seats": 1200}


def test_a_merged_cell_counts_for_each_of_its_rows(organization, tmp_path):
    book = workbook(["ID", "region"], ["a", "MX"], ["b"], ["c"])
    book.active.merge_cells("B2:B3")
    book.save(tmp_path / "companies.xlsx")
    bandera("company", "import", tmp_path / "companies.xlsx", "--organization", organization.name)
    companies = bandera("company", "list", "--organization", organization.name)["companies"]
    regions = {company["id"]: company.get("region") for company in companies}
    assert [regions[key] for key in "abc"] == ["MX", "MX", None]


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
