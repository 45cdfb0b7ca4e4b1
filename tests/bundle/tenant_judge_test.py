"""Several tenants' clients run one script against a plain PostgreSQL, and through each path of the operator. With default settings
every answer is the same, or the path refuses and names the cause. With any settings no client gets another's session state.

After a refusal the path is tried again without the feature that it named, so every seed is compared on every path.

SEEDS=1,2 names the applications, or MINUTES=20 draws new ones for that long. PATHS=import,copy chooses paths. The upgrade starts from
OLD_POSTGRESQL."""
import contextlib
import functools
import os
import sys
import time
from collections import Counter
from collections.abc import Callable

from archive_judge_test import seeds
from member_lab import main
from tenant_features import Application, Feature, drawn
from tenant_lab import MAJOR, Destination, Refused, TenantLab
from tenant_migration import LATER_TABLE, installation
from tenant_script import CLIENTS, Kind, Step, script_of, tenants_in

OLD_MAJOR = int(os.environ.get("OLD_POSTGRESQL", "0"))
# The session state that follows its client in transaction pooling.
FOLLOWING = ["TimeZone", "IntervalStyle", "application_name", "default_transaction_read_only", *["search_path"] * (MAJOR >= 18)]
SHOWN_FAULTS = 8
SHOWN_STEPS = 15

Path = Callable[[Application], contextlib.AbstractContextManager[Destination]]


def is_isolated(step: Step, answer: str, plain: str, stateless: str) -> bool:
    """The rule of transaction pooling, in which a client may lose its own state. stateless: the answer if only FOLLOWING is kept."""
    if plain == stateless and step.kind != Kind.CONTENDED:
        return answer == plain
    return tenants_in(answer) <= {step.tenant} | tenants_in(plain) | tenants_in(stateless)


def report(steps: list[Step], wrong: list[int], answers: list[str], plain: list[str]) -> str:
    """The first wrong answer to each statement, and the steps before the very first."""
    first = sorted({steps[index].text: index for index in reversed(wrong)}.values())
    return "\n".join([
        f"{len(wrong)} of {len(steps)} answers are wrong",
        *(f"  step {index}, tenant{steps[index].tenant}: {steps[index].text or steps[index].kind}\n"
          f"      got {answers[index]}\n      not {plain[index]}" for index in first[:SHOWN_FAULTS]),
        f"before step {wrong[0]}:",
        *(f"  tenant{one.tenant}: {one.text or one.kind}" for one in steps[:wrong[0]][-SHOWN_STEPS:])])


def as_ours(application: Application, major: int) -> Application:
    """The application in a database that the operator runs."""
    ours = Application(application.seed, application.features)
    return ours.without([one for one in ours.features if one.only_elsewhere or one.since > major])


class Tenants(TenantLab):
    def setUp(self) -> None:
        super().setUp()
        self.compared: Counter[str] = Counter()
        self.plain_answers = functools.lru_cache(maxsize=4)(self.answers_of_plain)

    def answers_of_plain(self, application: Application, forgets: bool) -> list[str]:
        answers = self.play(script_of(application), self.install(self.plain, application), FOLLOWING if forgets else None)
        self.assertLess(sum(one.startswith("error") for one in answers), len(answers) / 2, "most of the script fails")
        return answers

    def without_cause(self, application: Application, refusal: str) -> Application:
        named = application.named_by(refusal)
        self.assertTrue(named, f"the refusal names nothing that may be refused: {refusal}\nin {application}")
        print("  not carried:", refusal, file=sys.__stderr__, flush=True)
        return application.without(named)

    def judge(self, path: Path, application: Application, keeps_sessions: bool) -> None:
        try:
            with path(application) as destination:
                for what in destination.left_out:
                    application = self.without_cause(application, what)
                steps = script_of(application)
                answers = self.play(steps, destination)
        except Refused as refusal:
            self.judge(path, self.without_cause(application, str(refusal)), keeps_sessions)
            return
        plain = self.plain_answers(application, False)
        if keeps_sessions:
            right = [answer == expected for answer, expected in zip(answers, plain, strict=True)]
        else:
            right = [is_isolated(*one) for one in zip(steps, answers, plain, self.plain_answers(application, True), strict=True)]
        if wrong := [index for index, is_right in enumerate(right) if not is_right]:
            self.fail(f"{report(steps, wrong, answers, plain)}\nin {application}")

    def paths(self, application: Application) -> dict[str, tuple[Path, Application]]:
        """The named modes get pools with one connection for each client, so a new client always gets a used connection."""
        ours = as_ours(application, MAJOR)
        return {"pooler": (self.pooled, ours),
                "session": (functools.partial(self.pooled, mode="Session", poolSize=CLIENTS), ours),
                "transaction": (functools.partial(self.pooled, mode="Transaction", poolSize=CLIENTS), ours),
                "restore": (self.restored, ours),
                "copy": (self.copied, ours),
                "upgrade": (functools.partial(self.upgraded, major=OLD_MAJOR), as_ours(application, OLD_MAJOR)),
                "import": (self.imported, application.without([one for one in application.features if one.since > MAJOR]))}

    def test_every_path_gives_the_same_answers_or_refuses(self) -> None:
        names = os.environ["PATHS"].split(",") if os.environ.get("PATHS") else list(self.paths(drawn(0)))
        self.assertTrue(OLD_MAJOR or "upgrade" not in names, "the upgrade needs OLD_POSTGRESQL")
        for seed in seeds():
            print(drawn(seed), file=sys.__stderr__, flush=True)
            for name in names:
                started = time.monotonic()
                with self.subTest(f"SEEDS={seed} PATHS={name}"):
                    self.judge(*self.paths(drawn(seed))[name], keeps_sessions=name != "transaction")
                    self.compared[name] += 1
                print(f"  {name}: {time.monotonic() - started:.1f} s", file=sys.__stderr__, flush=True)
        print("seeds with equal answers:", dict(self.compared), file=sys.__stderr__)
        self.assertCountEqual(self.compared, names, "a path has passed for no seed")

    def test_an_imported_database_forces_later_tables_after_an_upgrade(self) -> None:
        self.assertTrue(OLD_MAJOR, "the upgrade needs OLD_POSTGRESQL")
        imported = Application(0, (Feature("an earlier import", as_superuser=(installation(self.primary),)),))
        with self.upgraded(imported, OLD_MAJOR) as destination:
            self.assertEqual(destination.server.sql(LATER_TABLE, user="app"), "1")


if __name__ == "__main__":
    main()
