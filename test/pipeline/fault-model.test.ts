/** A search never fails through a fault that the user did not allow. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { EventKind, mayHappen, type World } from '../../sim/engine/index.ts';
import { faultNames } from '../../sim/faults/index.ts';
import { describe as describeFailure, find, search } from '../../sim/pipeline/index.ts';
import { strategiesWithinModel, withFaultModel } from '../../sim/pipeline/index.ts';
import { subject, subjectOf, type Subject } from '../../sim/load/run/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';
import * as detector from './detector.ts';
import { withSlashes } from '../helpers/paths.ts';

const folder = temporaryFolder();
type Done = { kind: string } & Record<'nodes' | 'from' | 'to' | 'between', string[]> & {
    sides: string[][];
  };
const NODES = ['n1', 'n2', 'n3'];

const watched = subject(
  {
    protocol: './test/pipeline/detector.ts',
    cluster_config: { nodes: 3 },
    duration: '3s',
  },
  detector,
);
const forgetful = subject({
  protocol: 'raft',
  cluster_config: { nodes: 3 },
  mutants: ['term-not-persisted'],
  duration: '2s',
});

/** Runs a saved scenario, and lists its faults and every event that time has passed by. */
function audit(text: string, { file, catalogue }: Subject) {
  const saved = subjectOf(text, file, catalogue);
  const faults: Done[] = [];
  const late: string[] = [];
  let world: World;
  const observer = {
    begin: (made: World) => void (world = made),
    onFault: (done: object) => void faults.push(done as Done),
    afterEvent() {},
    beforeEvent() {
      const isLater = world.now > before;
      before = world.now;
      if (!isLater) return;
      world.schedule.each((event) => {
        const timers = [...(world.nodes[event.actor]?.timers.values() ?? [])];
        const timer = timers.find(({ slot }) => slot === event.slot);
        const due = event.kind === EventKind.timer ? (timer?.deadline ?? Infinity) : event.at;
        if (due < world.now && mayHappen(world, event)) late.push(`${event.actor} at ${due}`);
      });
    },
  };
  let before = 0;
  const prepared = saved.prepare(String(saved.scenario.seed));
  const { violation } = runScenario(prepared, { observers: [observer] });
  return { violation, faults, late };
}

/** Written apart from the product's own check. */
function isAllowed(model: Record<string, string[]>, fault: Done): boolean {
  const may = (kind: string, nodes: string[]) => nodes.every((node) => model[kind]?.includes(node));
  const { kind, nodes, sides, from, to, between } = fault;
  if (['restart', 'resume', 'end', 'heal', 'request'].includes(kind)) return true;
  if (kind === 'partition') return sides.some((side: string[]) => may(kind, side));
  if (kind === 'one-way') return may(kind, from) || may(kind, to);
  if (kind === 'lose' || kind === 'repeat')
    return may(kind === 'lose' ? 'loss' : 'duplicate', NODES);
  return may(kind === 'clock-step' ? 'clock' : kind, nodes ?? between);
}

slow('every reported failure replays as a timed run with allowed faults only', async () => {
  const kinds = ['crash', 'pause', 'partition', 'one-way', 'loss', 'delay', 'duplicate', 'clock'];
  const targets = fc.oneof(fc.constant(NODES), fc.subarray(NODES, { minLength: 1 }));
  const models = fc.dictionary(fc.constantFrom(...kinds), targets, { minKeys: 2, size: 'large' });
  const forms = { timeline: 0, schedule: 0 };
  const property = fc.asyncProperty(
    fc.boolean(),
    models,
    fc.constantFrom(...strategiesWithinModel),
    fc.nat(),
    async (isRaft, model, strategy, seed) => {
      const limited = withFaultModel(isRaft ? forgetful : watched, { ...model }, 'faults');
      const target = { subject: limited, seed: String(seed), strategy };
      const { shortest } = await find(target, { runs: 40, shrink: { budget: 20_000 } });
      if (shortest === null) return;
      const { kept, violation } = describeFailure(shortest, limited);
      expect(kept?.hasSchedule).toBe(true);
      const replayed = audit(kept?.text ?? '', limited);
      expect(replayed.violation?.invariant).toBe(violation.invariant);
      expect(replayed.late).toEqual([]);
      expect(replayed.faults.filter((fault) => !isAllowed(model, fault))).toEqual([]);
      forms[shortest.failure.timeline === undefined ? 'schedule' : 'timeline']++;
    },
  );
  await fc.assert(property, {
    seed: 1,
    numRuns: amount(40, 100),
    endOnFailure: true,
    // Few drawn cases fail at all, so one of each form is stated.
    examples: [
      [false, { pause: ['n2'] }, 'random-walk', 1],
      [false, { pause: ['n2'] }, 'aimed', 1],
    ],
  });
  expect(Math.min(forms.timeline, forms.schedule)).toBeGreaterThan(0);
});

describe('a failure detector that is right while heartbeats are on time', () => {
  const found = async (faults: object, strategy: string, most = 100) => {
    const target = { subject: withFaultModel(watched, faults, 'faults'), seed: '1', strategy };
    return (await search(target, { runs: most })).found;
  };

  slow.each(strategiesWithinModel)('passes %s without pauses', async (name) => {
    expect(await found({ clock: true, duplicate: ['n2'] }, name, amount(20, 100))).toBeNull();
  });

  test.each(['portfolio', 'random-walk', 'aimed'])(
    'fails %s once a sender may be paused',
    async (name) => {
      expect(await found({ pause: ['n2'] }, name)).not.toBeNull();
    },
  );
});

slow('every kind of the table can be named, and is then injected', async () => {
  const idle = subject({ protocol: 'raft', cluster_config: { nodes: 3 }, duration: '100ms' });
  const ofPrograms = new Set(['upgrade', 'dns', 'new-address', 'error-reply']);
  for (const name of faultNames.filter((kind) => !ofPrograms.has(kind))) {
    const limited = withFaultModel(idle, [name], 'faults');
    const faults = { id: 'faults', title: '', holds: (world: World) => world.lastFaultAt > 0 };
    const target = { subject: limited, seed: '1', strategy: 'timelines' };
    const totals = await search(target, { runs: 3, probes: [faults] });
    expect(totals.probes.get('faults'), name).toBe(3);
  }
});

describe('a fault model is stated in the same way', () => {
  const head = `name: a failure detector
protocol: ./detector.ts
cluster_config: { nodes: 3 }
duration: 3s
seed: 1
`;
  writeFileSync(
    join(folder, 'detector.ts'),
    `export * from '${withSlashes(process.cwd())}/test/pipeline/detector.ts';`,
  );
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  const file = (name: string, more: string) => {
    writeFileSync(join(folder, name), head + more);
    return join(folder, name);
  };
  const searched = async (...args: string[]) => {
    const flags = ['--runs', '50', '--jobs', '1', '--json', '--out', `${folder}/out/`];
    const { runs, events, found } = JSON.parse((await cli(['search', ...args, ...flags])).out);
    return { runs, events, message: found?.message };
  };

  slow('in a scenario and behind --faults', async () => {
    const plain = file('plain.yaml', '');
    const stated = await searched(file('stated.yaml', 'faults: { pause: [n2, n3], clock: true }'));
    expect(stated.message).toContain('is suspected');
    expect(await searched(plain, '--faults', 'pause:n2+n3,clock')).toEqual(stated);
    expect(await searched(plain, '--faults', '{pause: [n2, n3], clock: true}')).toEqual(stated);
    const listed = await searched(file('listed.yaml', 'faults: [clock]'));
    expect(listed).toMatchObject({ runs: 50, message: undefined });
    expect(await searched(join(folder, 'stated.yaml'), '--faults', 'clock')).toEqual(listed);
    expect((await searched(plain, '--faults', 'none')).message).toBeUndefined();
  });

  test('and a single run draws its faults from it', async () => {
    const { out } = await cli([file('drawn.yaml', 'faults: { crash: [n3] }'), '--no-trace']);
    expect(out).toContain('n3 crashes');
    expect(out).not.toMatch(/n[12] crashes/);
  });

  slow('and a campaign keeps to it', async () => {
    const args = [
      'campaign',
      'start',
      file('plain.yaml', ''),
      '--runs',
      '15',
      '-j1',
      '--seed',
      '1',
    ];
    const start = (faults: string) =>
      cli([...args, '--faults', faults, '--store', join(folder, faults)]);
    // The detector reads no clock, so that fault hits nothing.
    expect((await start('clock')).code).toBe(3);
    expect((await start('pause')).code).toBe(1);
  });

  test('and all of its mistakes are told at once, with suggestions', async () => {
    const inFile = await cli([
      'search',
      file('wrong.yaml', 'faults: { kil: [n1], pause: [n1, m2] }'),
    ]);
    const inFlag = await cli(['search', file('plain.yaml', ''), '--faults', 'kil:n1,pause:n1+m2']);
    for (const { code, err } of [inFile, inFlag]) {
      expect(code).toBe(2);
      expect(err).toContain('there is no fault "kil"; did you mean kill?');
      expect(err).toContain('there is no node "m2"; did you mean n2?');
    }
    expect(inFile.err).toContain('wrong.yaml:6:');
  });

  test.each(['swarm', 'stalls', 'exhaustive'])(
    'and %s, which cannot keep to it, is refused',
    async (name) => {
      const { code, err } = await cli([
        'search',
        file('listed.yaml', 'faults: [clock]'),
        '--strategy',
        name,
      ]);
      expect(code).toBe(2);
      expect(err).toContain('cannot follow a fault model');
    },
  );

  slow('and any text behind --faults is a model or a mistake', async () => {
    const plain = file('plain.yaml', '');
    const word = fc.constantFrom(
      ...'clock n1 __proto__ : , + = { } [ ] true null 1'.split(' '),
      ' ',
    );
    const property = fc.asyncProperty(fc.array(word, { maxLength: 7 }), async (words) => {
      const { code } = await cli([
        'search',
        plain,
        `--faults=${words.join('')}`,
        '--runs=1',
        '-j1',
      ]);
      expect([0, 2, 3]).toContain(code);
    });
    await fc.assert(property, { seed: 1, numRuns: amount(25, 60) });
  });
});
