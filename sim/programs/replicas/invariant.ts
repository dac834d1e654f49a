/** Reports the driver's symptoms, and what the runs have exercised. */
import { runFact } from '../../engine/index.ts';
import type { Fact, Finding, Invariant, Monitor, RunFact, World } from '../../engine/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import { recoveryUs } from '../cluster/index.ts';
import { replicasDriverOf } from './driver-of.ts';
import { editsIn, isChange, type Entry } from './journal.ts';
import { elementOf, type Symptom } from './symptoms.ts';
import { entryText, symptomText } from './text.ts';

export const replicasConverge: Invariant = {
  id: 'workload/replicas',
  title: 'the replicas converge, and keep every edit that was saved or whose replica stayed open',
  source: 'the workload',
  canContinue: true,
  create: () => new Convergence(),
};

class Convergence implements Monitor {
  judged = false;

  afterEvent(): null {
    return null;
  }

  atEnd(world: World): Finding | null {
    const driver = replicasDriverOf(world);
    if (driver?.phase !== 'done' || driver.symptoms === null) return null;
    this.judged = true;
    const { symptoms, journal } = driver;
    const [first, ...others] = symptoms
      .filter(({ key }, i) => symptoms.findIndex((other) => other.key === key) === i)
      .map((symptom) => findingOf(symptom, journal, world));
    return first === undefined ? null : { ...first, others };
  }

  tallied(world: World): RunFact[] {
    const driver = replicasDriverOf(world);
    if (driver === null) return [];
    const { journal, phase, symptoms, hasOrdersDiffer, test } = driver;
    const why =
      phase === 'done'
        ? 'a fault has lasting effects, so the replicas could not converge'
        : 'the run ended before the replicas were compared';
    const hasReconnected = journal.some(({ step }) => step === 'reconnects');
    const facts: RunFact[] = [
      phase === 'done' && symptoms !== null ? 'conclusive' : runFact('inconclusive', why),
      ...editsIn(journal).map(({ hasReturned }) =>
        runFact('operation', hasReturned ? 'ok' : 'unknown'),
      ),
    ];
    if (!journal.some(({ call }) => call === 'saved')) facts.push('no-saved');
    // Replicas that sync by datagrams have nothing to reconnect.
    if (driver.hasConnections) facts.push(hasReconnected ? 'has-reconnect' : 'no-reconnect');
    if (hasOrdersDiffer && test.config.ordered === undefined) facts.push('orders-differ');
    return facts;
  }

  fork(): Convergence {
    return Object.assign(new Convergence(), this);
  }
}

function findingOf(symptom: Symptom, journal: readonly Entry[], world: World): Finding {
  const { key, host } = symptom;
  const element = elementOf(symptom) ?? null;
  return {
    key,
    message: symptomText(symptom, formatDuration(recoveryUs(world))),
    facts: factsOf(symptom, journal),
    witness: { host, element },
  };
}

/** The edit, and each replica's last change of its element. */
function factsOf(symptom: Symptom, journal: readonly Entry[]): Fact[] {
  const element = elementOf(symptom);
  const own = journal.filter((one) => element !== undefined && one.element === element);
  const changes = own.filter(isChange);
  const entries = new Set([
    ...own.filter(({ step }) => step === 'begins'),
    ...changes.filter((one) => one === changes.findLast(({ host }) => host === one.host)),
    'edit' in symptom ? symptom.edit?.saved : null,
    'call' in symptom ? symptom.call : null,
  ]);
  return journal
    .filter((entry) => entries.has(entry))
    .flatMap((entry) => {
      const text = entryText(entry);
      return text === null ? [] : [{ text, node: entry.host, event: entry.event }];
    });
}
