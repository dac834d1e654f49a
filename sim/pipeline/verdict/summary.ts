/** The result of a search as data: what `schism search --json` prints and `search()` returns. */
import { defaultPortfolio } from '../../search/index.ts';
import { namesIn } from '../../engine/index.ts';
import { toldJson, toldStory } from '../../report/index.ts';
import { coveredBy, type Covered } from '../../evidence/index.ts';
import { messagesOf } from '../../reasons/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import { boundsText } from '../explain/bounds-text.ts';
import { begin } from '../../play/index.ts';
import type { SearchTotals } from '../find/totals.ts';
import {
  fastCheckPlace,
  integerSeed,
  hasDrawnSeed,
  type FastCheckPlace,
} from '../find/run-seeds.ts';
import type { SavedFailure } from '../save/save.ts';
import { searchFor, type Target } from '../target.ts';
import { witnessSummary } from '../witness/save.ts';
import type { Verdict } from './verdict.ts';

interface Result {
  readonly totals: SearchTotals;
  readonly saved: SavedFailure | null;
  readonly verdict: Verdict;
}

/** The last tenth of a search shows whether a longer one is worthwhile. */
const LAST_RUNS_FROM = 0.9;

/** docs/generated/json.md is made from the inferred type of the result. */
export function summaryOf(
  target: Target & { readonly file: string },
  { totals, saved, verdict }: Result,
) {
  const none = verdict.outcome === 'interrupted' ? 'interrupted' : 'none';
  return {
    scenario: target.file,
    outcome: saved === null ? none : 'violated',
    verdict,
    seed: target.seed,
    runs: totals.runs,
    events: totals.events,
    states: totals.states.size,
    /** The work of each strategy. */
    arms: Object.fromEntries(totals.strategies),
    probes: Object.fromEntries(totals.probes),
    covered: coveredIn(target, totals),
    bounds: boundsText(target.subject, searchFor(target)),
    /** The messages of the verdict's reasons. */
    doubts: messagesOf(verdict.reasons),
    fastCheck: placeInFastCheck(target, totals),
    story: saved && toldStory(saved),
    /** Set if the story tells a second, shorter run. */
    told: saved && toldJson(saved, saved.paths),
    witnesses: totals.witnesses.map(witnessSummary),
    found: saved && {
      run: saved.found?.run ?? 0,
      strategy: saved.found?.strategy ?? '',
      invariant: saved.violation.invariant,
      message: saved.violation.message,
      expected: saved.isExpected,
      events: saved.found?.steps.length ?? 0,
      shrunkEvents: saved.shrunk?.steps.length ?? null,
      minimal: saved.shrunk?.isMinimal ?? false,
      replays: saved.shrunk?.replays ?? 0,
      scenario: saved.paths?.scenario ?? null,
      trace: saved.paths?.trace ?? null,
    },
  };
}

export function coveredIn(target: Target, totals: SearchTotals): Covered {
  const { runs, tally, lastNewAt } = totals;
  const hasNewStates = lastNewAt > LAST_RUNS_FROM * runs;
  if (seesState(target, totals)) return coveredBy(tally, hasNewStates);
  return coveredBy(tally, hasNewStates && nodeKindOf(target.subject).showsRoles ? true : null);
}

/** Whether states differ by more than roles and epochs, which say little about a protocol. */
function seesState({ subject, seed }: Target, { tally }: SearchTotals): boolean {
  if (!nodeKindOf(subject).showsRoles) {
    return namesIn(tally, 'field-observed').length > 0;
  }
  const { nodes, protocol } = begin(subject, seed).world;
  return nodes.some(({ state }) => state !== null && protocol.observe(state).log !== null);
}

function placeInFastCheck(target: Target, { found }: SearchTotals): FastCheckPlace {
  // An extra run has the name of the whole list, and is no value of a property.
  const isValue = found !== null && found.strategy !== defaultPortfolio.name;
  return isValue && hasDrawnSeed(target, found.run)
    ? fastCheckPlace(target.seed, found.run)
    : { seed: integerSeed(target.seed), path: null };
}
