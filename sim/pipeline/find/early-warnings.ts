/** Which invariants of a subject are early warnings, and the subjects that go past them. */
import { perSubject, tryChanged, type Subject } from '../../load/run/index.ts';
import { chosenIds, earlyWarningsOf, setting, type Edit } from '../../scenario/index.ts';
import { expectsViolation } from '../target.ts';

/** The ids of the early warnings: those of the protocol, and those that the scenario declares. */
export function warningsIn(subject: Subject): readonly string[] {
  const { catalogue, scenario } = subject;
  const entry = catalogue.protocols.get(scenario.protocol);
  const mayObserveRaft = entry?.unpromised?.some((one) => one.isEarlyWarning) === true;
  return [
    ...(entry ? earlyWarningsOf(entry) : []),
    ...(mayObserveRaft ? onDemandWarningsIn(subject) : []),
    ...(scenario.early_warnings ?? []),
  ];
}

/** The early warnings that turn on when the code reports the state of a Raft. */
export const onDemandWarningsIn = perSubject((subject): readonly string[] => {
  const { invariants } = subject.prepare('1').world;
  return invariants.filter((one) => one.isEarlyWarning && one.isOnDemand).map(({ id }) => id);
});

function checkedIn({ catalogue, scenario }: Pick<Subject, 'catalogue' | 'scenario'>) {
  const entry = catalogue.protocols.get(scenario.protocol);
  return entry === undefined ? [] : chosenIds(scenario, entry, catalogue);
}

/** A module gets Raft's invariants by what it observes, which the check of `skip` cannot know. */
function namingAll(subject: Subject): Edit[] {
  const { invariants } = subject.prepare('1').world;
  return setting({ invariants: invariants.filter((one) => !one.isOnDemand).map(({ id }) => id) });
}

/** A subject whose runs these invariants do not end. Null if nothing would be left to check. */
export const goingPast = perSubject((subject, ids: readonly string[]): Subject | null => {
  const { scenario, catalogue } = subject;
  const skip = new Set([...(scenario.skip ?? []), ...ids]);
  if (typeof scenario.expect !== 'object') {
    const edits = setting({ skip: [...skip] });
    return tryChanged(subject, edits) ?? tryChanged(subject, [...edits, ...namingAll(subject)]);
  }
  const others = Object.entries(scenario.expect).filter(([id]) => !skip.has(id));
  const expect = others.length === 0 ? 'holds' : Object.fromEntries(others);
  // An `expect` that names invariants turns some warnings off, and they must stay off without it.
  const before = checkedIn(subject);
  const after = checkedIn({ catalogue, scenario: { ...scenario, expect } });
  const added = after.filter((id) => !before.includes(id));
  return tryChanged(subject, setting({ skip: [...skip, ...added], expect }));
});

/** A subject whose runs go past every invariant but `id`. Null if `id` is not checked. */
export function checkingOnly(subject: Subject, id: string): Subject | null {
  const others = checkedIn(subject).filter((other) => other !== id);
  if (!checkedIn(subject).includes(id)) return null;
  if (others.length === 0) return subject;
  const alone = goingPast(subject, others);
  if (alone === null || !onDemandWarningsIn(subject).includes(id)) return alone;
  // Unless it is named, such a warning is off together with the property that it protects.
  return tryChanged(alone, setting({ invariants: [id] }));
}

/** A scenario that expects a violation, or names a warning, has said what it is looking for. */
export const passableIn = perSubject((subject): readonly string[] => {
  if (expectsViolation({ subject, seed: '1' })) return [];
  const { invariants = [], expect, early_warnings: declared = [] } = subject.scenario;
  const named = [...invariants, ...(typeof expect === 'object' ? Object.keys(expect) : [])];
  return warningsIn(subject).filter((id) => declared.includes(id) || !named.includes(id));
});

/** A subject whose runs go past its early warnings. Null if there is none to go past. */
export function pastWarnings(subject: Subject, mayBeRaft = true): Subject | null {
  const unused = mayBeRaft ? [] : onDemandWarningsIn(subject);
  const ids = passableIn(subject).filter((id) => !unused.includes(id));
  return ids.length === 0 ? null : goingPast(subject, ids);
}
