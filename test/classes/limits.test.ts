/** A class cannot fill the heap, and a run that would do so does not end its search. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { run as runWorld, timed, World, type AnyProtocol } from '../../sim/engine/index.ts';
import { subject } from '../../sim/frontends/property/index.ts';
import type { Envelope } from '../../sim/classes/messages.ts';
import type { Fields } from '../../sim/classes/values.ts';
import { cliProcess, SMALL_HEAP } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { folder, run, search } = classProject((args) => cliProcess(args, [SMALL_HEAP]));

const HOLD_MEMORY =
  '--import=data:text/javascript,globalThis.held = ' +
  '[new ArrayBuffer(300e6), Array.from({ length: 230 }, () => Array(1e5).fill(0.5))]';
const crowded = classProject((args) => cliProcess(args, [SMALL_HEAP, HOLD_MEMORY]));

const leakingIf = (condition: string): string =>
  moduleWith(`const kept = [];
    const leaks = host.id === 'n2' && ${condition};
    decisions.push(1);
    setInterval(() => leaks && kept.push(new Array(2e6).fill(0.5)), 100);`);

slow('a class that leaks is named before the heap is full', async () => {
  const { code, text } = await run(leakingIf('true'));
  expect(text).toMatch(/more than \d+ MB of memory.* n2 has allocated most/);
  expect(code).toBe(3);
});

slow('a small class is not blamed for what its process holds', async () => {
  const { code, text } = await crowded.run(leakingIf('false'));
  expect(code, text).toBe(0);
});

slow('the runs after a leak have its memory', async () => {
  const flags = ['-n12', '--strategy', 'timelines'];
  const { code, text } = await search(leakingIf('Math.random() < 0.25'), {}, flags);
  expect(text).toMatch(/\n[1-5] of 12 runs reached a limit/);
  expect(code).toBe(3);
});

slow('calls and replies share their unchanged parts, and keep their changes', () => {
  const protocol = join(folder, 'states.js');
  const body = `const state = { rows: [{ key: 'a' }], version: 0 };
    const send = () => {
      state.version++;
      host.send('n2', { type: 'Other' });
      return host.call('n2', { type: 'State', state });
    };
    if (host.id === 'n1') send().then(send);`;
  writeFileSync(protocol, moduleWith(body, 'receive: (_, message) => message.state,'));
  const { world } = subject({ protocol, cluster_config: { nodes: 2 } }).prepare('1');
  const sent: Envelope[] = [];
  const noting =
    (type: string) => (state: object, from: string, message: Envelope, effects: never) => {
      sent.push(message);
      world.protocol.onMessage[type]?.(state, from, message, effects);
    };
  const onMessage = Object.fromEntries(
    ['Other', 'State', 'StateReply'].map((type) => [type, noting(type)]),
  );
  const watched = { ...world.protocol, onMessage } as AnyProtocol;
  runWorld(new World({ ...world, protocol: watched }, timed), { untilUs: 1e6, maxEvents: 100 });
  const states = sent.flatMap((one) => one['state'] ?? one.$body ?? []) as Fields[];
  expect(states.map((one) => one['version'])).toEqual([1, 1, 2, 2]);
  expect(new Set(states.map((one) => one['rows'])).size).toBe(2);
});
