/** A failure of programs loses the calls, clients and events that it does not need. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, describe, expect, test } from 'vitest';
import { timed, World } from '../../sim/engine/index.ts';
import { plainStyle } from '../../sim/support/io/index.ts';
import { failureIn, save } from '../../sim/pipeline/index.ts';
import { recordWholeRun } from '../../sim/play/play.ts';
import { lengthOf } from '../../sim/shrink/stages.ts';
import { minimize } from '../../sim/shrink/minimize.ts';
import type { Failure } from '../../sim/play/run.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import {
  causeText,
  keptText,
  replayStory,
  shrinkText,
  toldJson,
  toldStory,
} from '../../sim/report/index.ts';
import { openScenario, subjectOf, type Subject } from '../../sim/load/run/index.ts';
import { recordingOf } from '../../sim/play/index.ts';
import { followSteps, runScenario, stepOf } from '../../sim/trace/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { failuresText } from '../../sim/pipeline/index.ts';
import { slow } from '../helpers/slow.ts';

const verbose = { ...plainStyle(), isVerbose: true };

const folder = temporaryFolder();
const style = plainStyle();

const files = {
  'package.json': '{}',
  // It fails on the third `b`, whatever else it gets.
  'api.cjs': `let seen = 0;
    require('http').createServer((request, response) => {
      if (request.url === '/b' && ++seen === 3) throw new Error('the third b');
      response.end();
    }).listen(80);`,
  'client.cjs': `module.exports = async ({ pick }) => {
      await (await fetch('http://api/' + pick('a', 'a', 'a', 'a', 'b'))).text();
    };`,
  // Each node pings the other. The wrong one counts a pong of an earlier round after round 5.
  'ping.cjs': `const socket = require('dgram').createSocket('udp4').bind(7);
    const peer = require('os').hostname() === 'node-1' ? 'node-2' : 'node-1';
    const send = (type, round) => socket.send(JSON.stringify({ type, round }), 7, peer);
    let round = 0;
    setInterval(() => send('ping', ++round), 100);
    socket.on('message', (bytes) => {
      const message = JSON.parse(bytes);
      if (message.type === 'ping') return send('pong', message.round);
      if (message.round !== round && (process.env.FIXED || round <= 5)) return;
      require('schism/observe').observe({ isStale: message.round !== round });
    });`,
  'rules.mjs': `export const always = {
      'no stale pong': ({ node }) => node.every(({ isStale }) => !isStale),
    };`,
  'echo.cjs': `let count = 0;
    setInterval(() => {}, 20);
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      if (body.type === 'echo' && ++count === 3) throw new Error('the third echo');
      const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo };
      console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    });`,
  // It fails on any read, also on the final one after ten seconds of ticks.
  'no-read.cjs': `setInterval(() => {}, 50);
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      if (body.type === 'read') throw new Error('a read');
      const reply = { type: body.type + '_ok', in_reply_to: body.msg_id };
      console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    });`,
  // The server is busy while it is up, so a run with the crash has fewer events than one without.
  'busy.cjs': `setInterval(() => {}, 10);`,
  'late.cjs': `setTimeout(() => { throw new Error('late'); }, 900);`,
};
mkdirSync(folder, { recursive: true });
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

async function open(scenario: object | string): Promise<Subject> {
  const text = typeof scenario === 'string' ? scenario : JSON.stringify(scenario);
  const opened = await openScenario(text, join(folder, 'test.yaml'), catalogue);
  if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
  return opened.open;
}

async function failing(scenario: object): Promise<Failure> {
  const kept = recordWholeRun(await open({ machine: 'mild', ...scenario }), '1');
  assert(kept);
  return (await failureIn(kept.trace)) as Failure;
}

async function shrunk(failure: Failure, name: string, options = {}) {
  const shortest = { ...(await minimize(failure, options)), found: null, lengths: [] };
  const place = { name, out: `${folder}/${name}.msgpack` };
  return { shortest, saved: save(shortest, failure.subject, place, style) };
}

slow('a service keeps only the calls that matter, with their picks', async () => {
  const failure = await failing({
    programs: { api: { run: './api.cjs' } },
    client: './client.cjs',
    clients: 2,
    allowed_faults: ['pause'],
  });
  const { shortest, saved } = await shrunk(failure, 'calls');
  const { calls = {} } = shortest.failure.subject.scenario;
  expect(Object.values(calls).flat()).toHaveLength(3);
  expect(lengthOf(shortest)).toBeLessThan(failure.steps.length);
  assert(saved.kept);
  const { text, trace } = saved.kept;
  const again = subjectOf(text, failure.subject.file, failure.subject.catalogue);
  expect(runScenario(again.prepare(trace.header.seed)).violation?.message).toContain('third b');
});

slow('a Maelstrom test keeps only the node and the request that matter', async () => {
  const maelstrom = { workload: 'broadcast', bin: './no-read.cjs', node_count: 3, rate: 20 };
  const failure = await failing({ maelstrom: { ...maelstrom, time_limit: '2s' } });
  const { saved } = await shrunk(failure, 'read');
  expect(shrinkText(saved, verbose)).toContain('40 → 1 request, 3 → 1 node');
  expect(saved.violation.at).toBeLessThan(2_000_000);
});

describe('a rule that is independent of time', () => {
  const pings = {
    programs: { node: { run: './ping.cjs', count: 2 } },
    always: './rules.mjs',
    allowed_faults: ['pause'],
    faults: [{ at: '1201ms', pause: 'node-2', for: '250ms' }],
    duration: '2s',
  };
  const declared = { ...pings, independent_of_time: ['always/no-stale-pong'] };

  slow('is told in any order, and the timed run stays the regression test', async () => {
    const { saved } = await shrunk(await failing(declared), 'told');
    const { told, kept, paths } = saved;
    assert(told && kept && paths);
    expect(told.shrunk.steps.at(-1)?.label).toContain('pong');
    expect(told.kept.trace.events.length).toBeLessThanOrEqual(10);
    expect(toldJson(saved, paths)).toMatchObject({ minimal: true, trace: paths.told?.trace });
    expect(causeText(saved, style)).toMatch(/omitted: \d+ messages that never arrived\n/);
    expect(kept.text).toContain('pause');
    expect(kept.text).not.toContain('schedule');
    expect(causeText(saved, style)).toContain('nodes and messages may be slow');
    expect(toldStory(saved)?.[0]).toContain('nodes and messages may be slow');
    expect(shrinkText(saved, verbose)).toContain(
      `Shortest run: ${told.kept.trace.events.length} events, if events may be delayed.`,
    );
    expect(keptText(paths, verbose)).toMatch(/explain \S+told\.told\.msgpack/);
    expect(keptText(paths, verbose)).toMatch(
      /replay \S+told\.told\.msgpack[^]*no event is delayed/,
    );

    const programs = { node: { ...pings.programs.node, env: { FIXED: '1' } } };
    const fixed = await open({ ...declared, programs, faults: [], machine: 'mild' });
    const world = new World(fixed.prepare('1').world, timed);
    expect(followSteps(world, told.kept.trace.events.map(stepOf)).skipped).toEqual([]);
    expect(world.violation).toBeNull();
  });

  slow('begins when the programs are ready, and can be shrunk further from its trace', async () => {
    const programs = {
      api: { run: './api.cjs' },
      node: { ...pings.programs.node, after: ['api'] },
    };
    const { told } = (await shrunk(await failing({ ...declared, programs }), 'phases')).saved;
    expect(told?.shrunk.steps.length).toBeLessThanOrEqual(10);
    assert(told);
    const further = await minimize((await failureIn(told.kept.trace)) as Failure, {});
    expect(further.shrunk?.steps.length).toBeLessThanOrEqual(10);
  });

  slow('first loses the events that change nothing, if it is long', async () => {
    const faults = [{ at: '3001ms', pause: 'node-2', for: '250ms' }];
    const failure = await failing({ ...declared, faults, duration: '4s' });
    const { passes = [], steps } = (await minimize(failure, {})).anyOrder?.shrunk ?? {};
    expect(passes[0]?.name).toBe('idle events');
    expect(passes[0]?.removed).toBeGreaterThan(100);
    expect(steps?.length).toBeLessThanOrEqual(30);
  });

  slow('has a story also if its scenario has no schedule', async () => {
    const faults = [{ at: '0ms', duplicate: 1 }];
    const network_assumptions = { latency_ms: 100, spread: 1 };
    const slow = await open({
      ...declared,
      faults,
      network_assumptions,
      slow_nodes: true,
      machine: 'mild',
    });
    const { steps, violation } = await failing({ ...declared, faults, network_assumptions });
    const bytes = recordingOf({ subject: slow, seed: '1', steps, violation })?.bytes;
    assert(bytes);
    expect(replayStory(bytes, slow.catalogue)?.moments.at(-1)?.text).toContain(violation.message);
  });

  slow('is told for a Maelstrom node too', async () => {
    const failure = await failing({
      maelstrom: { workload: 'echo', bin: './echo.cjs', node_count: 2, time_limit: '3s' },
      independent_of_time: ['programs/no-uncaught-error'],
    });
    const { told } = (await shrunk(failure, 'echo')).saved;
    expect(told?.violation.message).toContain('the third echo');
    expect(told?.shrunk.steps.length).toBeLessThanOrEqual(20);
  });

  slow('has to be declared', async () => {
    expect((await shrunk(await failing(pings), 'timed')).saved.told).toBeUndefined();
    await expect(open({ ...pings, independent_of_time: ['always/no-stale'] })).rejects.toThrow(
      'there is no invariant "always/no-stale"',
    );
  });

  slow('out of time, claims nothing and names the command that continues', async () => {
    const { saved } = await shrunk(await failing(declared), 'cut', { isOutOfTime: () => true });
    expect(shrinkText(saved, verbose)).toContain('stopped early');
    assert(saved.paths);
    expect(failuresText([saved], style)).toMatch(/Continue +.* shrink \S+cut\.msgpack/);
  });
});

describe('an idle fault', () => {
  const idle = (run: string) => ({
    programs: { late: { run: './late.cjs' }, other: { run } },
    allowed_faults: ['crash'],
    faults: [{ at: '5ms', crash: 'other' }],
    invariants: ['programs/no-uncaught-error'],
  });

  slow('goes even if there is no time at all', async () => {
    const { saved } = await shrunk(await failing(idle('redis')), 'idle', {
      isOutOfTime: () => true,
    });
    expect(saved.faults?.after).toBe(0);
  });

  test('stays if the run would grow without it, and is then not called needed', async () => {
    const failure = await failing(idle('./busy.cjs'));
    const { shortest, saved } = await shrunk(failure, 'busy');
    expect(lengthOf(shortest)).toBeLessThanOrEqual(failure.steps.length);
    expect(shrinkText(saved, verbose)).toMatch(/→ 1 fault,.*a longer run may need fewer/);
    const grown = { ...saved, shrunk: saved.shrunk && { ...saved.shrunk, before: 0 } };
    expect(shrinkText(grown, verbose)).toMatch(/→ 1 fault, in a run of \d+ events/);
  });
});
