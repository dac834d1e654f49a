/** `replay --lenient` passes a right fix of a class, and no wrong one. */
import { writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { WAITS } from '../../sim/faults/members/commands.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { classProject } from './project.ts';

const { run } = classProject();

async function afterFix(broken: string, fixed: string, fields: object): Promise<string> {
  const { code, text, trace } = await run(broken, { cluster_config: { nodes: 2 }, ...fields });
  expect(code, text).toBe(1);
  writeFileSync(trace.replace('-found.msgpack', ''), fixed);
  const { out } = await cli(['replay', trace, '--lenient', '--json']);
  return (JSON.parse(out) as { answer: { outcome: string } }).answer.outcome;
}

function submitting(body: string): string {
  return `export default (host) => {
    const decisions = [];
    return {
      submit() { ${body} },
      receive(_from, { type }) { if (type === 'Decide') decisions.push(1); },
      observe: () => ({ decisions }),
    };
  };`;
}

slow.each([
  [
    "if (host.id === 'n1') for (const to of host.nodes) host.send(to, { type: 'Decide' })",
    'not-found',
  ],
  ['return false', 'still-fails'],
])('a saved check of progress is made anew: %s', async (fix, outcome) => {
  const commands = WAITS.flatMap((wait, i) => [
    `request n2 put progress ${i + 1}`,
    `run ${1000 * wait}ms`,
  ]);
  const fields = {
    invariants: ['liveness/every-member-decides'],
    schedule: commands.toSpliced(1, 0, 'deliver n1<-n2 Stuck'),
    duration: '21s',
  };
  const broken = submitting("host.send('n1', { type: 'Stuck' })");
  expect(await afterFix(broken, submitting(fix), fields)).toBe(outcome);
});

function promising(body: string): string {
  return `export default (host) => {
    let promised = host.disk.read() ?? 0;
    return {
      submit() { host.disk.writeSync(++promised); host.send('n1', { type: 'Prepare' }); },
      receive(from, { type }) {
        if (type !== 'Prepare') return;
        ${body};
        promised = 1;
        host.send(from, { type: 'Promise' });
      },
      observe: () => ({ decisions: [], accepted: [], promised }),
    };
  };`;
}

slow.each([
  ['host.disk.writeSync(1)', 'not-found'],
  ['host.disk.writeSync(promised)', 'still-fails'],
  ['return', 'untested'],
])('a fix of a lost promise needs no decision: %s', async (fix, outcome) => {
  const fields = {
    invariants: ['consensus/voting'],
    disk: { sync_ms: 0 },
    schedule: ['request n2 put x 1', 'deliver n1<-n2 Prepare', 'crash n1', 'restart n1'],
    after_schedule: 'stop',
  };
  expect(await afterFix(promising(''), promising(fix), fields)).toBe(outcome);
});
