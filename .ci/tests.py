#!/usr/bin/env python3
"""Says which Go tests each step of .ci/run and .ci/full runs.

`.ci/tests.py` lists every test with its tags and its steps. It fails unless `.ci/full` runs each
test in exactly one step, not counting the step that repeats the random tests with other seeds.
`.ci/tests.py run/browser FLAG…` runs the tests of that step, and passes the flags to `go test`.
"""

import functools
import os
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

MODULE = "github.com/faultline-go/faultline"


@dataclass(frozen=True)
class Suite:
    """The tests that are built with some tags in some packages."""

    tags: str
    packages: str = "./..."
    without: str = ""  # packages that are left out
    only: str = ""  # a tag without which a test is left out
    skip: str = ""  # the name of a test that is left out
    is_seeded: bool = False  # whether tests that ignore FAULTLINE_SEED are left out


@dataclass(frozen=True, order=True)
class Test:
    package: str
    name: str
    is_slow: bool
    tags: str  # the build constraint of its file


EXERCISES = "./pkg/course"
NOTEBOOKS = "./pkg/internal/testkit/notebooktest"
SANDBOX = "./pkg/internal/grading/sandbox"
VSCODE = "./pkg/lab/vscode"
# The slow tests of these packages compile for other systems, or measure distributions.
COSTLY = "./pkg/internal/testkit/golden ./pkg/lab/toolchain ./pkg/consensus/etcdraft ./pkg/gossip"
# The step full/exercises validates the same versions as this test, with its seeds and more, and in the sandbox.
VALIDATION = "TestExercisesAreFinished"
# This step needs a later release of Go than ours, so it runs only when one is added.
ON_DEMAND = "full/newer-go"

SUITES = {
    "run/tests": [
        Suite("slow,schema", without=f"{EXERCISES} {NOTEBOOKS} {SANDBOX} {COSTLY}"),
        Suite("", COSTLY),
    ],
    "run/exercises": [Suite("slow", EXERCISES)],
    "run/notebooks": [Suite("slow", NOTEBOOKS)],
    "run/attacks": [Suite("slow", SANDBOX)],
    "run/browser": [Suite("browser", without=VSCODE, only="browser")],
    "full/tests": [Suite("full,schema", skip=VALIDATION)],
    "full/seeds": [Suite("slow", is_seeded=True)],
    "full/site": [Suite("browser,full", without=VSCODE, only="browser")],
    "full/vscode": [Suite("browser,full", VSCODE, only="browser")],
    "full/firefox": [Suite("browser,firefox", only="firefox")],
    "full/webkit": [Suite("browser,webkit", only="webkit")],
    "full/upgrade": [Suite("browser,upgrade", only="upgrade")],
    "full/first-visit": [Suite("browser,firstvisit", only="firstvisit")],
    "full/cell-cost": [
        Suite("browser,slow,speed", "./pkg/internal/testkit/labtest ./pkg/internal/site/reader", only="speed"),
    ],
    "full/gonb": [Suite("gonb", only="gonb")],
    "full/install": [Suite("install", only="install")],
    "full/newer-go": [Suite("newergo", only="newergo")],
    "full/speed": [Suite("speed", only="speed")],
}


@functools.cache
def test_files(tags: str, packages: str) -> frozenset[Path]:
    """Returns the test files that Go builds with these tags."""
    each = "{{range %s}}{{$.ImportPath}}/{{.}} {{end}}"
    template = each % ".TestGoFiles" + each % ".XTestGoFiles"
    listed = subprocess.check_output(
        ["go", "list", "-find", "-tags", tags, "-f", template, *packages.split()], text=True
    )
    return frozenset(Path(name).relative_to(MODULE) for name in listed.split())


def tests_in(file: Path) -> list[Test]:
    """Returns a file's tests. One counts as slow if it calls sample.Slow outside any subtest."""
    pattern = r"^func ((?:Test|Fuzz|Example)\w*)\((?:\w+ \*testing\.[TF])?\) \{([^\n]*\}$|.*?^\}$)"
    text = file.read_text(encoding="utf-8")
    tags = "".join(re.findall(r"\A//go:build (.*)", text))
    functions = re.findall(pattern, text, re.MULTILINE | re.DOTALL)
    return [Test(f"./{file.parent}", name, "\n\tsample.Slow(" in body, tags) for name, body in functions]


@functools.cache
def seeded_names(file: Path) -> set[str]:
    """Returns the names of the tests that call sample.Seed or Seeded. A call counts for the last test above it."""
    call = re.compile(r"\bsample\.Seed(ed)?\(")
    pieces = re.split(r"^func (Test\w*)", file.read_text(encoding="utf-8"), flags=re.MULTILINE)
    if call.search(pieces[0]):
        sys.exit(f"{file}: call sample.Seed or sample.Seeded in the test, and pass its result to the helper")
    return {name for name, text in zip(pieces[1::2], pieces[2::2], strict=True) if call.search(text)}


def tests_of(suite: Suite) -> set[Test]:
    tags = suite.tags.split(",")
    files = test_files(suite.tags, suite.packages)
    if suite.without:
        files -= test_files(suite.tags, suite.without)
    if suite.only:
        files -= test_files(",".join(tag for tag in tags if tag != suite.only), suite.packages)
    if suite.is_seeded:
        tests = {test for file in files for test in tests_in(file) if test.name in seeded_names(file)}
    else:
        tests = {test for file in files for test in tests_in(file) if test.name != suite.skip}
    runs_slow = "slow" in tags or "full" in tags
    return {test for test in tests if runs_slow or not test.is_slow}


def run(suite: Suite, flags: list[str]) -> bool:
    """Runs a suite, and reports whether it has passed."""
    tests = tests_of(suite)
    if not tests:
        sys.exit(f"{suite} has no tests")
    packages = sorted({test.package for test in tests})
    command = ["go", "test", "-vet=off", "-tags", suite.tags, *packages]  # .ci/lint runs vet
    # Go builds the packages' other tests too. Unlike -run, -skip does not ask for slow subtests.
    built = {test.name for file in test_files(suite.tags, " ".join(packages)) for test in tests_in(file)}
    if others := sorted(built - {test.name for test in tests}):
        command += ["-skip", f"^({'|'.join(others)})$"]
    return subprocess.run(command + flags, check=False).returncode == 0


def is_called(step: str) -> bool:
    """Reports whether the step exists, and a script asks for its tests."""
    script, name = step.split("/")
    listed = subprocess.check_output([f".ci/{script}", "--list"], text=True)
    scripts = "".join(Path(".ci", file).read_text(encoding="utf-8") for file in (script, "speed"))
    is_listed = f'"{name}"' in listed or step == ON_DEMAND
    return is_listed and f".ci/tests.py {step} " in scripts


def list_tests() -> None:
    selected = [(step, tests_of(suite)) for step, suites in SUITES.items() if is_called(step) for suite in suites]
    files = subprocess.check_output(
        ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "*_test.go", ":!*/testdata/*"],
        text=True,
    )
    misplaced = []
    for test in sorted(test for file in map(Path, files.split("\0")) if file.is_file() for test in tests_in(file)):
        steps = [step for step, tests in selected if test in tests]
        if test.name == VALIDATION:
            steps.append("full/exercises")
        kind = " ".join(filter(None, ["slow" if test.is_slow else "", test.tags])) or "quick"
        print(test.package, test.name, kind, " ".join(steps), sep="\t")
        in_release = [step for step in steps if step.startswith("full/") and step != "full/seeds"]
        if len(in_release) != 1:
            misplaced.append(f"{test.package} {test.name}: {' and '.join(in_release) or 'no step'}")
    if misplaced:
        advice = "Each test must be in one step of .ci/full. Correct its tags, or SUITES in .ci/tests.py:"
        sys.exit("\n".join([advice, *misplaced]))


def main(arguments: list[str]) -> None:
    os.chdir(Path(__file__).resolve().parent.parent)
    if not arguments:
        list_tests()
        return
    step, *flags = arguments
    if step not in SUITES:
        sys.exit(f"There is no step {step} with Go tests. Choose from: {' '.join(SUITES)}")
    results = [run(suite, flags) for suite in SUITES[step]]
    sys.exit(0 if all(results) else 1)


if __name__ == "__main__":
    main(sys.argv[1:])
