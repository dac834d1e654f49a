/** Which invariants of a subject are early warnings, and the subjects that go past them. */
import { perSubject, tryChanged, type Subject } from '../../load/run/index.ts';
import { earlyWarningsOf, setting } from '../../scenario/index.ts';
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

function checkedIn(subject: Subject): string[] {
  return subject.prepare('1').world.invariants.map(({ id }) => id);
}

/** A subject whose runs these invariants do not end. Null if nothing would be left to check. */
export const goingPast = perSubject((subject, ids: readonly string[]): Subject | null => {
  const { skip: skipped = [], expect } = subject.scenario;
  const skip = [...new Set([...skipped, ...ids])];
  if (typeof expect !== 'object') return skipping(subject, skip);
  const others = Object.entries(expect).filter(([id]) => !skip.includes(id));
  const plain = tryChanged(
    subject,
    setting({ expect: others.length === 0 ? 'holds' : Object.fromEntries(others) }),
  );
  if (plain === null) return null;
  // An `expect` that names invariants turns others off, and they must stay off without it.
  const before = checkedIn(subject);
  return skipping(plain, [...skip, ...checkedIn(plain).filter((id) => !before.includes(id))]);
});

function skipping(subject: Subject, skip: readonly string[]): Subject | null {
  return tryChanged(subject, setting({ skip }));
}

/** A subject whose runs go past every invariant but `id`. Null if `id` is not checked. */
export function checkingOnly(subject: Subject, id: string): Subject | null {
  const others = checkedIn(subject).filter((other) => other !== id);
  if (!checkedIn(subject).includes(id)) return null;
  if (others.length === 0) return subject;
  if (!onDemandWarningsIn(subject).includes(id)) return goingPast(subject, others);
  // Unless it is named, such a warning is off together with the property that it protects.
  const invariants = [...(subject.scenario.invariants ?? []), id];
  const named = tryChanged(subject, setting({ invariants }));
  return named && goingPast(named, others);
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
