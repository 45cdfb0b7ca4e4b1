"""A member's part in regions: it watches the other region, and stores each decision in Patroni's dynamic configuration. This runs
in the members and not in the operator, so that a region which returns is fenced even if its operator does not."""
import contextlib
import dataclasses
import json
import logging
import math
import os
import time
from typing import Any

import psycopg2

from .. import agent, contract, programs, sql
from . import decision, lag, releases, servers, state
from .decision import Problem, View
from .state import Mode

LEADER_SECONDS, HANDOVER_SECONDS, STANDBY_SECONDS = 1, 0.2, 5
NOTE_EVERY_SECONDS = 5
RELOAD_AFTER_SECONDS = 2
TRUST_SILENCE_SECONDS = 7  # a promotion does not wait for another timeout

logger = logging.getLogger(__name__)


class Member:
    def __init__(self, volume: str, checks: agent.Agent) -> None:
        self.tag = contract.RegionTag()
        self.view: View | None = None
        self.step: decision.Step | None = None
        self.refusal = ""  # of the last promotion
        self.copying = False
        self._note = os.path.join(volume, "region-had-primary")  # its modification time outlives a restart
        self._checks = checks
        self._major = 0
        self._answer: state.Server | Problem = Problem("PeerUnreachable", "")
        self._answered = -math.inf
        self._lag = lag.Lag(time.monotonic())
        self._lag_of: tuple[Any, ...] = ()
        self._release = ""
        self._published = 0.0

    def _look(self, ha: Any, cluster: Any, config: dict[str, Any], wish: state.Wish) -> View:
        self._major = self._major or int(programs.major_version())
        leads = cluster.leader is not None and cluster.leader.name == ha.state_handler.name
        return View(wish=wish, claim=state.parse_claim(state.parameters_in(config).get(state.CLAIM)), mode=state.mode_in(config),
                    system=cluster.initialize or "", major=self._major, limits=state.limits_in(config),
                    own=servers.ask_own() if leads and ha.state_handler.state == "running" else None, answer=self._answer)

    def _seconds_without_primary(self) -> float:
        try:
            return abs(time.time() - os.path.getmtime(self._note))
        except FileNotFoundError:
            return math.inf

    def _note_primary(self, ha: Any, mode: Mode) -> None:
        """By PostgreSQL, because after a power cut the leader lock still names the old primary."""
        server = ha.state_handler
        if mode is not Mode.WRITES:
            self.refusal = ""
            with contextlib.suppress(FileNotFoundError):
                os.remove(self._note)
        elif server.state == "running" and self._seconds_without_primary() >= NOTE_EVERY_SECONDS:
            with contextlib.suppress(psycopg2.Error, OSError), sql.superuser() as cursor:
                labelled = ha.cluster.leader is not None and ha.cluster.leader.member.data.get("role") == "primary"
                if sql.rows(cursor, "SELECT NOT pg_is_in_recovery() OR (%s AND EXISTS (SELECT FROM pg_stat_wal_receiver "
                                    "WHERE status = 'streaming'))", labelled)[0][0]:
                    self.refusal = ""
                    with open(self._note, "w", encoding="ascii"):
                        os.utime(self._note)

    def may_promote(self, ha: Any) -> bool:
        cluster = ha.dcs.get_cluster()
        config = cluster.config.data if cluster.config else {}
        wish = state.wish_in(config)
        if wish is None:
            return True
        view = self._look(ha, cluster, config, wish)
        if isinstance(view.answer, state.Server) or time.monotonic() - self._answered > TRUST_SILENCE_SECONDS:
            view = dataclasses.replace(view, answer=servers.ask_peer(wish))
        self.refusal = decision.promotion_refusal(view, self._seconds_without_primary())
        if self.refusal:
            logger.warning("not promoting: %s", self.refusal)
        return not self.refusal and view.mode is Mode.WRITES

    def _measure(self, view: View, now: float) -> View:
        subject = (view.claim and view.claim.term, view.mode, view.own is not None)
        if subject != self._lag_of:
            # A follower that learns of a handover is as far behind as before.
            if subject[1:] != self._lag_of[1:] or view.mode is not Mode.FOLLOWS:
                self._lag, self._release = lag.Lag(now), ""
            self._lag_of = subject
        if view.own and view.peer and view.mode is Mode.FOLLOWS:
            self._lag.update(now, view.peer, view.own)
        elif view.own and view.peer and view.peer.standby and view.mode is Mode.WRITES:
            self._lag.update(now, view.own, view.peer)
        return dataclasses.replace(view, lag_seconds=self._lag.seconds(now))

    def _with_news(self, view: View, step: decision.Step) -> decision.Step:
        """What the other region needs to know besides the term."""
        if step.claim is None or (view.own is None and step.claim == view.claim):
            return step
        claim = dataclasses.replace(step.claim, purge=view.wish.purge, limits=view.limits, unfit="")
        if step.mode is Mode.FOLLOWS and (low := decision.low_limit(view)):
            claim = dataclasses.replace(claim, unfit=f"its {low.message.partition(' is ')[0]} is lower")
        elif step.mode is Mode.FOLLOWS and self._checks.tags().login == "LoginFailed":
            claim = dataclasses.replace(claim, unfit="its Secrets have other passwords")
        # The other region's member streams only after it has acknowledged, which this one may be unable to ask.
        if claim.alone and view.wish.peer and view.own and not view.own.standby:
            with sql.superuser() as cursor:
                claim = dataclasses.replace(claim, alone=not sql.rows(
                    cursor, "SELECT FROM pg_replication_slots WHERE slot_name = %s AND active", state.SLOT))
        return step._replace(claim=claim)

    def _store(self, ha: Any, cluster: Any, config: dict[str, Any], view: View, step: decision.Step) -> bool:
        """True if the configuration had to change. The write fails if it has changed since the decision."""
        wanted = state.configured(config, view.wish, step.claim, step.mode) if step.claim else config
        if wanted == config:
            return False
        if view.mode is Mode.WRITES and step.mode is Mode.DETACHED and view.own and view.peer and view.peer.standby:
            with sql.superuser() as cursor:
                cursor.execute("CHECKPOINT")  # or the shutdown would write it while clients wait
        if ha.dcs.set_config_value(json.dumps(wanted, separators=(",", ":")), cluster.config.version if cluster.config else None):
            logger.info("region: %s as %s", step.mode.name, step.claim)
            ha.wakeup()
        return True

    def _reload_if_unpublished(self, ha: Any, view: View, now: float) -> None:
        """Patroni does not apply a change that arrives while PostgreSQL starts, and the other region would wait for it for good."""
        if view.own is None or view.own.claim == view.claim:
            self._published = now
        elif now - self._published > RELOAD_AFTER_SECONDS:
            self._published = now
            ha.patroni.sighup_handler()
            ha.wakeup()

    def _follow_release(self, view: View) -> None:
        wish = view.wish
        if view.own and wish.release and self._release != wish.release:
            if wish.migrated and not view.own.standby:
                releases.record(wish.release)
            self._release = wish.release if releases.is_migrated(wish.release) else ""

    def _describe(self, view: View, step: decision.Step, now: float) -> contract.RegionTag:
        wish, claim, problem = view.wish, step.claim, step.problem
        writes = step.mode is Mode.WRITES and bool(view.system)
        if problem and problem.reason == "PeerUnreachable" and self._lag.in_sync(now):
            problem = None  # a failover in the other region
        if writes and self.refusal and not (view.own and not view.own.standby):
            name, writes, problem = "Fenced", False, Problem("PromotionRefused", self.refusal)
        elif writes:
            name = "Primary" if claim else "CannotFollow"
            problem = problem or (self._lag.problem(now, wish.peer) if wish.peer else None)
        elif claim and (claim.primary == wish.name or (step.mode is Mode.DETACHED and view.peer and view.peer.standby)):
            name = "HandingOver"
        elif step.mode is Mode.DETACHED:
            name = "Fenced"
        elif not problem and (self.copying or not view.system):
            if step.mode is Mode.WRITES:
                return contract.RegionTag()
            name, problem = "Following", Problem("Copying", f"copying the database from {wish.peer}")
        else:
            problem = problem or self._lag.problem(now, wish.name)
            name = "Following" if self._lag.in_sync(now) or (problem and problem.reason == "CatchingUp") else "CannotFollow"
        return dataclasses.replace(
            self._lag.tag(now), state=name, writable=writes, peer_writes=bool(view.peer and not view.peer.standby),
            reason=problem and problem.reason, message=problem and problem.message, primary=claim and claim.primary,
            term=claim and claim.term, forced=claim and claim.forced, peer_purge=view.theirs and view.theirs.purge,
            release=self._release if view.own else None)

    def follow(self, ha: Any) -> float:
        """Returns the seconds until the next call."""
        known = ha.patroni.config.dynamic_configuration
        wish = state.wish_in(known)
        if wish is None:
            return LEADER_SECONDS
        self._note_primary(ha, state.mode_in(known))
        self._answer, self._answered = servers.ask_peer(wish), time.monotonic()
        cluster = ha.dcs.get_cluster()
        config = cluster.config.data if cluster.config and cluster.config.data else known
        now = time.monotonic()
        view = self._measure(self._look(ha, cluster, config, state.wish_in(config) or wish), now)
        step = self._with_news(view, decision.decide(view))
        self.view, self.step = view, step
        if not cluster.is_unlocked() and cluster.leader.name != ha.state_handler.name:
            self.tag = contract.RegionTag()
            return STANDBY_SECONDS
        changed = self._store(ha, cluster, config, view, step)
        if not changed:
            self._reload_if_unpublished(ha, view, now)
            self._follow_release(view)
            self.tag = self._describe(view, step, now)
        asked = step.claim is not None and view.wish.term > step.claim.term and not step.problem
        return HANDOVER_SECONDS if changed or asked or self.tag.state == "HandingOver" else LEADER_SECONDS
