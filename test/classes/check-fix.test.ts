/** `replay --lenient` passes a right fix of a class, and no wrong one. */
import { writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { WAITS } from '../../sim/progress/members/commands.ts';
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

/** A check of progress, with these steps after its first command. */
function checkWith(...steps: string[]): object {
  const commands = WAITS.flatMap((wait, i) => [
    `request n2 put progress ${i + 1}`,
    `run ${1000 * wait}ms`,
  ]);
  return {
    invariants: ['liveness/every-member-decides'],
    schedule: commands.toSpliced(1, 0, ...steps),
    duration: '21s',
  };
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
  const fields = checkWith('deliver n1<-n2 Stuck');
  const broken = submitting("host.send('n1', { type: 'Stuck' })");
  expect(await afterFix(broken, submitting(fix), fields)).toBe(outcome);
});

/** With `stalls`, n1 stops for good if the second message overtakes the first. */
function overtaken(type: string, stalls: boolean): string {
  return `export default (host) => {
    const decisions = [];
    let first;
    return {
      submit() {
        if (host.id === 'n1') return;
        decisions.push(1);
        host.send('n1', { type: 'Data' });
        setTimeout(() => host.send('n1', { type: '${type}' }), 50);
      },
      receive(_from, { type }) {
        first ??= type;
        if (type === 'Data' && (first === 'Data' || ${!stalls})) decisions.push(1);
      },
      observe: () => ({ decisions }),
    };
  };`;
}

slow.each([
  [true, 'still-fails'],
  [false, 'not-found'],
])('the events of a saved check may cause its stall: %s', async (stalls, outcome) => {
  const fields = checkWith('fire n2 send', 'deliver n1<-n2 Commit');
  expect(await afterFix(overtaken('Commit', true), overtaken('Done', stalls), fields)).toBe(
    outcome,
  );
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

function voting(onPromise: string, stored = 'accepted'): string {
  return `export default (host) => {
    let { promised = 0, accepted = [] } = host.disk.read() ?? {};
    const decisions = [];
    const send = (type) => {
      promised = 1;
      if (type.startsWith('Accept')) accepted = [{ ballot: 1, value: 'x' }];
      host.disk.writeSync({ promised, accepted: ${stored} });
      host.send(host.id === 'n1' ? 'n2' : 'n1', { type });
    };
    let decides = false;
    return {
      submit() { send('Prepare'); },
      receive(_from, { type }) {
        if (type === 'Prepare') send('Promise');
        if (type === 'Promise') { ${onPromise} }
        if (type === 'Accept') send('Accepted');
        if (type === 'Accepted' && decides) decisions[0] = 'x';
      },
      observe: () => ({ decisions, accepted, promised, quorum: 2 }),
    };
  };`;
}

const BROKEN = { decision: voting("decisions[0] = 'x'"), vote: voting("send('Accept')", '[]') };

slow.each([
  ['decision', "send('Accept')", 'untested'],
  ['decision', "send('Accept'); decides = true", 'not-found'],
  ['vote', '', 'untested'],
  ['vote', "send('Accept')", 'not-found'],
] as const)('only a %s tests the fix of one: %s', async (kind, fix, outcome) => {
  const prepare = ['request n2 put x 1', 'deliver n1<-n2 Prepare', 'deliver n2<-n1 Promise'];
  const forget = kind === 'vote' ? ['deliver n1<-n2 Accept', 'crash n1', 'restart n1'] : [];
  const fields = {
    invariants: ['consensus/voting'],
    disk: { sync_ms: 0 },
    schedule: [...prepare, ...forget],
    after_schedule: 'stop',
  };
  expect(await afterFix(BROKEN[kind], voting(fix), fields)).toBe(outcome);
});
