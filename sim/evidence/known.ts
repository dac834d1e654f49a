/** What a result says about the scenario's known failures. */
import {
  countOf,
  handlersDoNotThrow,
  isNarrowedFrom,
  NO_CATCH,
  NO_LISTENER,
  recordsIn,
  type KnownEntry,
  type Tally,
} from '../engine/index.ts';
import { invariants } from '../load/registry/index.ts';
import { HALF_OPEN, isWideEntry, knownEntriesOf, type Scenario } from '../scenario/index.ts';
import { printable } from '../support/values/index.ts';
import { described, reason, type Reason } from '../reasons/index.ts';
import { runFeatures } from './features.ts';

/** If known failures end this share of the runs early, the rest is too little for a pass. */
const NEARLY_ALL = 0.9;

/** A single run shows one seed and claims no more, so it has no share and misses no entry. */
function isSingleRun({ runs = 0, searched }: Readonly<Tally>): boolean {
  return runs <= 1 && searched === undefined;
}

export function areEndedByKnown(tally: Readonly<Tally>): boolean {
  const { runs = 0, 'ended-by-known': ended = 0 } = tally;
  return !isSingleRun(tally) && ended >= NEARLY_ALL * runs;
}

export function knownReasons(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  if (!areEndedByKnown(tally)) return [];
  const { runs = 0, 'ended-by-known': ended = 0 } = tally;
  const continuableEntry = knownEntriesOf(scenario).some(
    (entry, index) => countOf(tally, 'known-ending', index) > 0 && mayGainContinue(entry),
  );
  return [reason('known-ends-runs', { ended, runs }, { ...runFeatures(tally), continuableEntry })];
}

/** The user can give `canContinue` to an invariant of their own, but not to a built-in one. */
function mayGainContinue({ invariant: id, continue: continues }: KnownEntry): boolean {
  if (continues === true || id === handlersDoNotThrow.id) return false;
  return invariants().every(({ invariant }) => invariant.id !== id || invariant.canContinue);
}

/** A warning for each entry that has occurred. If the test `hasFinished`, also for the others. */
export function knownWarnings(
  scenario: Scenario,
  tally: Readonly<Tally>,
  hasFinished: boolean,
): Reason[] {
  const total = `${tally.runs} ${tally.runs === 1 ? 'run' : 'runs'}`;
  const counted = knownEntriesOf(scenario).flatMap((entry, index) => {
    const runs = countOf(tally, 'known-entry', index);
    const endedEarly = countOf(tally, 'known-ending', index);
    const counts = { runs, endedEarly };
    if (runs > 0) {
      const early = endedEarly === 0 ? '' : `, and ended ${endedEarly} early`;
      const what = `occurred in ${runs} of ${total}${early}${doubtsText(tally, index)}`;
      return [about(entry, 'known-failure', what, counts)];
    }
    if (!hasFinished || isSingleRun(tally)) return [];
    return [about(entry, 'known-not-seen', `did not occur in ${total}; ${IF_FIXED}`, counts)];
  });
  return [...counted, ...wideWarnings(scenario), ...aliasWarnings(scenario, tally)];
}

/** What else the entry may have accepted. */
function doubtsText(tally: Readonly<Tally>, index: number): string {
  const doubts = recordsIn(tally, 'known-doubt').filter(({ entry }) => entry === index);
  const anomalies = doubts.filter((one) => one.about === 'anomaly');
  const faults = doubts.filter((one) => one.about === 'fault');
  return [
    ...anomalies.map(({ name, count }) => `; in ${count} it may be "${name}"`),
    ...faults.map(({ name, count }) => `; in ${count} the unlisted fault ${name} may be the cause`),
  ].join('');
}

function wideWarnings(scenario: Scenario): Reason[] {
  const what =
    'accepts such failures whatever their cause; remove the entry, and copy the one that the ' +
    'report then prints; if it prints none, use its key and a part of its message';
  return knownEntriesOf(scenario)
    .filter(isWideEntry)
    .map((entry) => about(entry, 'known-too-wide', what));
}

/** For entries with an earlier key, which several failures have in common. */
function aliasWarnings(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const renamed = recordsIn(tally, 'known-doubt').filter((doubt) => doubt.about === 'key');
  return knownEntriesOf(scenario).flatMap((entry, index) => {
    const keys = renamed
      .filter((doubt) => doubt.entry === index)
      .filter(
        ({ name }) =>
          name === HALF_OPEN ||
          name.includes(NO_LISTENER) ||
          name.includes(NO_CATCH) ||
          isNarrowedFrom(name, entry.key),
      )
      .map(({ name }) => JSON.stringify(name));
    const what =
      'accepts such a failure whatever its cause; to accept only what has occurred, ' +
      `use the ${keys.length === 1 ? 'key' : 'keys'} ${keys.join(', ')}`;
    return keys.length === 0 ? [] : [about(entry, 'known-too-wide', what)];
  });
}

const IF_FIXED = 'if it is fixed, remove its entry';

/** The same for an exhaustive search, which has states and no runs. */
export function knownStateWarnings(scenario: Scenario, reached: ReadonlySet<number>): Reason[] {
  return knownEntriesOf(scenario).map((entry, index) => {
    if (!reached.has(index)) return about(entry, 'known-not-seen', `did not occur; ${IF_FIXED}`);
    const rest = entry.continue === true ? '' : ', and the states after it were not explored';
    return about(entry, 'known-failure', `occurred${rest}`);
  });
}

function about(
  { invariant, key, message, note }: KnownEntry,
  code: Reason['code'],
  what: string,
  counts: Reason['data'] = {},
): Reason {
  const text = `the known failure ${invariant} (${key ?? message}) ${what}`;
  const line = (note ? `${text}: ${note}` : text).replaceAll(/\s+/g, ' ').trim();
  const fields = { ...(key && { key }), ...(message && { message }), ...(note && { note }) };
  return described(code, printable(line), { invariant, ...fields, ...counts });
}
