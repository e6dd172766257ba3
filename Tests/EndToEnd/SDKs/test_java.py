"""What is particular to the Java SDK: its conformance, its installation, its page and its service."""

import os
import re
import shutil
import signal
import sys
import zipfile

import pytest

from example_services import Service
from programs import LANGUAGES, ROOT, code_blocks, eventually, run

pytestmark = pytest.mark.skipif("java" not in LANGUAGES, reason="BANDERA_LANGUAGES omits java")

# CI cannot get Spring Boot and OpenFeature's SDK.
FIRST_PROGRAM, *STATEMENTS, REGISTRATION, HANDLER, _SPRING, UNIT_TEST, _OPENFEATURE = code_blocks("Java.md", "java")
FIRST_OUTPUT = "true\nsemantic\n"
PACKAGES = """bandera bandera.servlet bandera.testing jakarta.servlet jakarta.servlet.http java.nio.file java.time java.util
    org.junit.jupiter.api"""
LIBRARIES = "tomcat10-embed-core jakarta-annotation-api junit-jupiter-api junit-platform-commons opentest4j apiguardian-api"
QUICK_START = {"JAVA_TOOL_OPTIONS": "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"}
SERVE_ONE_REQUEST = """
    var tomcat = new org.apache.catalina.startup.Tomcat();
    tomcat.setPort(0);
    tomcat.getConnector().setProperty("address", "127.0.0.1");
    tomcat.addContext("", null).addServletContainerInitializer((classes, application) -> {
        register(application, flags);
        var servlet = application.addServlet("search", new HttpServlet() {
            protected void doGet(HttpServletRequest request, HttpServletResponse response) { search(request, response, flags); }
        });
        servlet.setAsyncSupported(true);
        servlet.addMapping("/");
    }, null);
    tomcat.start();
    var url = java.net.URI.create("http://127.0.0.1:" + tomcat.getConnector().getLocalPort()).toURL();
    System.out.println("X-Search: " + url.openConnection().getHeaderField("X-Search"));
    tomcat.stop();
    tomcat.destroy();
"""


def test_conformance(tmp_path):
    """The suite Conformance omits Java, so that the default tests need no JDK."""
    command = [sys.executable, *"-m pytest -q --tb=short -p no:cacheprovider".split(), f"--basetemp={tmp_path}"]
    run(*command, ROOT / "Tests/EndToEnd/Conformance", env=os.environ | {"BANDERA_LANGUAGES": "java"})


def test_every_version_is_that_of_the_product():
    (version,) = re.findall(r'text = "(.+)"', (ROOT / "Sources/Base/BanderaValues/ProductVersion.swift").read_text())
    stated = r'(?:VERSION = "|bandera-(?:sdk|openfeature)(?:[:-]|</artifactId>\s*<version>))(\d+\.\d+\.\d+)'
    for name in (
        "SDK/Java/pom.xml",
        "SDK/Java/openfeature/pom.xml",
        "SDK/Java/src/main/java/bandera/BanderaClient.java",
        "Documentation/Clients/Java.md",
        "Documentation/es/Clients/Java.md",
    ):
        assert set(re.findall(stated, (ROOT / "Sources" / name).read_text())) == {version}, name


@pytest.fixture(scope="module")
def jar(tmp_path_factory):
    """The page's dependency, after its command has installed a copy of the SDK. Maven has only Debian's artifacts."""
    folder = tmp_path_factory.mktemp("maven")
    shutil.copytree(ROOT / "Sources/SDK/Java", folder / "bandera/Sources/SDK/Java", ignore=shutil.ignore_patterns("target"))
    run("cp", "--recursive", "--symbolic-link", "/usr/share/maven-repo", folder / "repository")
    arguments = code_blocks("Java.md", "console")[0].removeprefix("$ mvn").split()
    options = ["--offline", "--batch-mode", f"-Dmaven.repo.local={folder}/repository", "-Dmaven.compiler.failOnWarning"]
    run("/usr/bin/mvn", *options, *arguments, cwd=folder, env=os.environ | QUICK_START)
    group, artifact, version = re.findall(r">(.+)</", *code_blocks("Java.md", "xml"))
    return folder / "repository" / group / artifact / version / f"{artifact}-{version}.jar"


def test_the_first_program_needs_only_the_jar(jar, tmp_path):
    (tmp_path / "Shop.java").write_text(FIRST_PROGRAM)
    assert run("java", "-cp", jar, tmp_path / "Shop.java", env=os.environ | QUICK_START) == FIRST_OUTPUT
    assert zipfile.Path(jar, "META-INF/LICENSE").read_text() == (ROOT / "LICENSE").read_text()
    assert code_blocks("../es/Clients/Java.md", "java") == [FIRST_PROGRAM]


def test_the_examples_of_the_page(jar, tmp_path):
    source = [
        *(f"import {package}.*;" for package in PACKAGES.split()),
        "import static org.junit.jupiter.api.Assertions.*;",
        FIRST_PROGRAM.replace("arguments)", "arguments) throws Exception").rstrip("} \n"),
        *STATEMENTS,
        "client.close(); flags.flush(); assertEquals(0, flags.getStatus().dropped());",
        "new Shop().premiumUsersGetTheDarkTheme();",
        SERVE_ONE_REQUEST,
        "}}" + REGISTRATION + HANDLER + UNIT_TEST + "}",
    ]
    (tmp_path / "Shop.java").write_text("\n".join(source))
    (tmp_path / "flags.json").write_text(*code_blocks("Java.md", "json"))
    path = [".", str(jar), *(f"/usr/share/java/{library}.jar" for library in LIBRARIES.split())]
    variables = os.environ | QUICK_START | {"CLASSPATH": ":".join(path)}
    run(*"openssl genpkey -algorithm ed25519 -out context.key".split(), cwd=tmp_path)
    run("javac", "Shop.java", cwd=tmp_path, env=variables)

    output = run("java", "Shop", cwd=tmp_path, env=variables)
    assert output.startswith(f"{FIRST_OUTPUT}light 5\nERROR FLAG_NOT_FOUND\n")
    assert '<script>window.flags = {"flags":[{"key":"bulk_mail","value":false,' in output
    assert len(re.findall(r"[0-9a-f]{128}\n", output)) == 2

    output = run("java", "Shop", cwd=tmp_path, env=variables | {"BANDERA_FLAG_FILE": "flags.json"})
    assert output.startswith("true\nvalue\n") and output.endswith("X-Search: semantic\n")


def test_the_service_reports_its_last_requests_when_it_stops(organization, variables):
    organization.create_flag("ranking", on="semantic", off="words")
    with Service("java", variables | {"FLAG": "ranking", "FAIL_VARIANT": "on"}) as service:
        eventually(lambda: service.search("ana").status_code == 500)
        assert service.search("luis").status_code == 500
        assert service.stop() == 128 + signal.SIGTERM

    def usage():
        rows = organization.operator.get(f"{organization.environment}/metrics", params={"flag": "ranking"}).json()["metrics"]
        return [(row["usage_count"], row["error_rate"]) for row in rows]

    eventually(lambda: usage() == [(2, 1)])
