/** Connects a search to `HarmSearch`: it plays the further runs, and records one that fails. */
import { unlessKnown, warningIdsIn } from '../../engine/index.ts';
import { perSubject, type Subject } from '../../load/run/index.ts';
import { defaultPortfolio, recordRun, Rng, Runner } from '../../search/index.ts';
import type { Found, IsWanted, Search, SearchStrategy } from '../../search/index.ts';
import { failureOf } from '../failure.ts';
import { searchFor, type Target } from '../target.ts';
import { HarmSearch, type EndedRun, type Player } from './harm.ts';

/** The attacks of a search share one budget, so they follow only runs of its first thread. */
const ATTACKED_RUNS = 256;

interface FurtherRun extends EndedRun {
  /** Its failure, as that of the search's run with this number. */
  foundIn(run: number): Found | null;
}

class SearchPlayer implements Player<FurtherRun> {
  /** The events of all its runs so far. */
  events = 0;
  private readonly runnerOf: (subject: Subject) => Runner;

  constructor(target: Target, { scope }: Search) {
    this.runnerOf = perSubject((subject) => {
      const { makeWorld, protocol } = searchFor({ ...target, subject });
      return new Runner({ makeWorld, protocol, scope });
    });
  }

  play(subject: Subject, strategy: SearchStrategy, runSeed: number): FurtherRun {
    const runner = this.runnerOf(subject);
    const played = runner.run(strategy, runSeed);
    this.events += played.events;
    const violation = unlessKnown(played.violation);
    const foundIn = (run: number): Found | null =>
      violation && recordRun(runner, { run, runSeed, strategy, played }, violation);
    return {
      violation,
      foundIn,
      caught() {
        const found = foundIn(0);
        return found && failureOf(subject, found);
      },
    };
  }
}

/** Lets the first runs of a default search attack from the wrong steps that fail no test. */
export function withAttacks(target: Target, search: Search, aimedBy?: Subject): Search {
  const { subject, strategy: named = defaultPortfolio.name } = target;
  const { seeksShows, stop_at_warning: warning } = subject.scenario;
  // These searches have chosen their runs, or look for something other than harm.
  if (named !== defaultPortfolio.name || seeksShows || warning !== undefined) return search;
  const player = new SearchPlayer(target, search);
  const harms = new HarmSearch(subject, player, aimedBy);
  return {
    ...search,
    afterPass({ run, runSeed, strategy, played: { world } }) {
      if (run >= ATTACKED_RUNS) return null;
      const before = player.events;
      const ended = { violation: null, caught: () => null };
      const warnings = warningIdsIn(world);
      const [harm] = harms.after({ ended, warnings, strategy, runSeed }, search);
      const found = harm?.foundIn(run) ?? null;
      return { events: player.events - before, found: found && { ...found, isAimed: true } };
    },
  };
}

/** The first wanted failure of `subject` among the attacks from the end of the target's `wrong`. */
export function attackedAfter(
  target: Target,
  wrong: Found,
  subject: Subject,
  isWanted: IsWanted,
): Found | null {
  const search = searchFor({ ...target, subject });
  const harms = new HarmSearch(target.subject, new SearchPlayer(target, search));
  const rng = new Rng(search.runSeedOf?.(wrong.run) ?? wrong.run);
  for (const run of harms.attacks(subject, failureOf(target.subject, wrong), rng, 'thorough')) {
    if (isWanted(wrong.run, run.violation)) return run.foundIn(wrong.run);
  }
  return null;
}
