/** Makes the machines of programs and classes behave as in an earlier release. */
import { changed, withFields, type Subject } from '../load/run/index.ts';
import { classKind, mayLie, nodeKindOf, setting } from '../scenario/index.ts';
import type { EarlierBehaviour } from '../scenario/index.ts';
import { newerRelease } from '../support/values/index.ts';

export function withEarlier(behaviour: EarlierBehaviour, subject: Subject, seed: string): Subject {
  const { scenario } = subject;
  const plan = nodeKindOf(subject).machine?.(scenario, seed);
  if (plan === undefined) return subject;
  const stated = scenario.machine === 'mild' ? plan : scenario.machine;
  const machine = { ...(typeof stated === 'object' && stated), [behaviour]: true };
  return withFields(subject, changed(subject, setting({ machine })));
}

/** A trace or a regression file lacks the marks of the releases after its own. */
interface TimingMarks {
  readonly timerLists?: boolean | undefined;
  readonly fineClocks?: boolean | undefined;
  readonly singleSyncs?: boolean | undefined;
  readonly redisDeadlines?: boolean | undefined;
}

export function withTimingOf(marks: TimingMarks, subject: Subject, seed: string): Subject {
  if (nodeKindOf(subject) === classKind && marks.singleSyncs !== true) {
    return withFields(subject, changed(subject, setting({ grouped_writes: true }, 'disk')));
  }
  const clocked = marks.fineClocks === true ? subject : withEarlier('still_clocks', subject, seed);
  const timed = marks.timerLists === true ? clocked : withEarlier('timers_by_time', clocked, seed);
  const hasRedis = Object.values(subject.scenario.programs ?? {}).some(
    ({ run }) => run === 'redis',
  );
  return marks.redisDeadlines === true || !hasRedis
    ? timed
    : withEarlier('early_deadlines', timed, seed);
}

/** Up to this release, lies did not use a class's own labels, so a seed gave other lies. */
const LAST_WITHOUT_LABELS = '0.11.0';

/** `release` has written the file that holds the subject's run. */
export function withLiesOf(release: string | undefined, subject: Subject): Subject {
  return newerRelease(release, LAST_WITHOUT_LABELS) === null ? withoutLabels(subject) : subject;
}

/** The same subject unless it is a class with lies. */
export function withoutLabels(subject: Subject): Subject {
  const hasLies = nodeKindOf(subject) === classKind && mayLie(subject.scenario.network_assumptions);
  if (!hasLies) return subject;
  const edits = setting({ lies_ignore_labels: true }, 'network_assumptions');
  return withFields(subject, changed(subject, edits));
}
