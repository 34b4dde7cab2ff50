"""Prints the slowest test classes and the failures of the Surefire reports. Fails also if a test was skipped, or if none has run."""

import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

SLOWEST = 20
MAX_CAUSE_LENGTH = 300


def reports() -> list[ElementTree.Element]:
    poms = subprocess.run(["git", "ls-files", "*pom.xml"], check=True, capture_output=True, text=True).stdout.split()
    files = [file for pom in poms for file in Path(pom).parent.glob("target/surefire-reports/TEST-*.xml")]
    return [ElementTree.parse(file).getroot() for file in files]


def seconds(report: ElementTree.Element) -> float:
    return float(report.get("time", "0").replace(",", ""))


def main() -> int:
    classes = reports()
    print(f"The {SLOWEST} slowest test classes:")
    for report in sorted(classes, key=seconds, reverse=True)[:SLOWEST]:
        print(f"{seconds(report):7.1f} s  {report.get('name')}")

    tests = [test for report in classes for test in report.iter("testcase")]
    skipped = [(test, skip) for test in tests for skip in test.iter("skipped")]
    failed = [test for test in tests if test.find("failure") is not None or test.find("error") is not None]
    for test in failed:
        problem = next(child for child in test if child.tag in ("failure", "error"))
        cause = " ".join((problem.get("message") or problem.get("type") or "").split())[:MAX_CAUSE_LENGTH]
        print(f"FAILED: {test.get('classname')} {test.get('name')}: {cause}")
    for test, skip in skipped:
        reason = (skip.get("message") or skip.text or "no reason is given").strip().partition("\n")[0]
        print(f"SKIPPED: {test.get('classname')} {test.get('name')}: {reason}")
    print(f"{len(tests) - len(skipped) - len(failed)} passed, {len(failed)} failed, {len(skipped)} skipped")
    return 1 if skipped or failed or not tests else 0


if __name__ == "__main__":
    sys.exit(main())
