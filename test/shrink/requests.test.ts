/** A scripted request keeps its name through a shrink, and in the scenario that is saved. */
import { assert, expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openAsWritten } from '../../sim/load/run/index.ts';
import { failureOf, recordFailure, searchOf } from '../../sim/pipeline/index.ts';
import { minimize } from '../../sim/shrink/minimize.ts';
import { readTrace, runScenario } from '../../sim/trace/index.ts';
import { finds, runsToFind } from '../helpers/finds.ts';
import { slow } from '../helpers/slow.ts';
import { opened, recorded } from '../viewer/examples.ts';

const put = (fields = '') => `{ request: { node: n1, type: put, key: x, value: 1${fields} } }`;

async function arrivalsOf(...steps: string[]): Promise<string[]> {
  const text = `protocol: pbft
cluster_config: { nodes: 4 }
schedule: [${steps.join(', ')}]
after_schedule: stop`;
  const store = opened(await recorded(text, '1'));
  const arrivals = store.slice(0, store.count).filter(({ kind }) => kind === 'request');
  return arrivals.map(({ index, words }) => `${index} ${words?.split(' ')[0]}`);
}

test('a request has the number of its event or a stated one, and numbers only grow', async () => {
  expect(await arrivalsOf(put(), put())).toEqual(['1 seq=0', '3 seq=2']);
  const stated = put(', request_number: 40');
  expect(await arrivalsOf(stated, put(), stated)).toEqual(['1 seq=40', '3 seq=41', '5 seq=42']);
});

test('the cause of a request is the step that sent it, whatever its number', async () => {
  const text = `protocol: pbft
cluster_config: { nodes: 4 }
schedule: [crash n2, ${put(', request_number: 40')}]
after_schedule: stop`;
  const { trace } = readTrace(await recorded(text, '1'));
  expect(trace?.events.at(-1)).toMatchObject({ kind: 'request', cause: 1 });
});

test('a request in flight arrives only by its step', async () => {
  const sent = put(', in_flight: true');
  expect(await arrivalsOf(sent, 'crash n2')).toEqual([]);
  expect(await arrivalsOf(sent, 'crash n2', 'deliver n1<-script put')).toEqual(['2 seq=0']);
});

slow.each(['pbft-cert-ignores-digest', 'pbft-preprepare-twice', 'pbft-null-digest'])(
  'each failure of %s has a scenario that reproduces it (seeds from 1)',
  async (mutant) => {
    const text = `protocol: pbft
options: { checkpoint_interval: 2, max_batch: 1 }
cluster_config: { nodes: 4 }
disk: { sync_ms: 0 }
network_assumptions: { byzantine: [n1] }
mutants: [${mutant}]`;
    const searched = await openAsWritten(text, 'pbft.yaml', catalogue);
    assert(searched.ok);
    let hasKeptNumber = false;
    // Three failures, and more until one has a request that keeps its number, as about half do.
    for (let seed = 1; seed <= (hasKeptNumber ? 3 : runsToFind(2)); seed++) {
      const found = finds(searchOf(searched.open, { seed: String(seed) }), { meanRuns: 200 });
      const kept = recordFailure(await minimize(failureOf(searched.open, found), {}));
      assert(kept?.hasSchedule === true, `seed ${seed} has a scenario`);
      hasKeptNumber ||= kept.trace.events.some(
        ({ index, fault }) => Number(fault?.['sequence']) > index,
      );
      const saved = await openAsWritten(kept.text, 'saved.yaml', catalogue);
      assert(saved.ok);
      const { violation } = runScenario(saved.open.prepare(kept.trace.header.seed));
      expect(violation?.invariant).toBe(found.violation.invariant);
    }
    expect(hasKeptNumber, 'events before a quoted request were removed').toBe(true);
  },
);
