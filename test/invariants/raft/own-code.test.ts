/** Programs and protocol modules get the invariants of Raft from what they observe. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { panelFor } from '../../../sim/report/viewer/model/panel.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';

const parent = temporaryFolder();

async function run(code: string, scenario: object, command: string[] = ['--no-trace']) {
  const folder = mkdtempSync(join(parent, 'raft-'));
  writeFileSync(join(folder, 'raft.mjs'), code);
  const file = join(folder, 'raft.yaml');
  writeFileSync(file, JSON.stringify({ name: 'a Raft', seed: 1, duration: '2s', ...scenario }));
  const { code: exit, out, err } = await cli([...command, file]);
  return { exit, text: out + err };
}

describe('programs', () => {
  const OF_COMMITS = ['raft/leader-completeness', 'raft/state-machine-safety'];
  const head = `import * as fs from 'node:fs';
    import { hostname } from 'node:os';
    import { observe } from ${JSON.stringify(resolve('sim/programs/node/observe.ts'))};
    const show = (role, term, terms = [], commitIndex = 0) =>
      observe({ role, term, commitIndex, log: terms.map((term) => ({ term })) });
    const isFirst = hostname() === 'n-1';
    setInterval(() => {}, 100);`;
  const play = (code: string, more: object = {}, command?: string[]) =>
    run(`${head}\n${code}`, { programs: { n: { run: './raft.mjs', count: 2 } }, ...more }, command);
  const elected = `show('follower', 0);
    setTimeout(() => show(isFirst ? 'leader' : 'follower', 1, [1], 1), 100);`;

  test('are checked without being asked, and the story speaks of terms', async () => {
    const { exit, text } = await play(`show('follower', 0);
      if (isFirst) setTimeout(() => show('leader', 1, [1], 1), 100);
      else setTimeout(() => show('leader', 2), 200);`);
    expect(text).toMatch(/n-1 becomes leader of term 1\b.* and commits entry 1/);
    expect(text).toContain('n-2 becomes leader of term 2 with an empty log');
    expect(text).toContain('✗ raft/leader-completeness: ');
    expect(exit).toBe(1);
  });

  test('a fault can wait for a leader, and hit it', async () => {
    const faults = [{ when: 'leader elected', crash: '{leader}' }];
    expect(await play(elected, { faults })).toEqual({
      exit: 0,
      text: expect.stringContaining('n-1 is down'),
    });
  });

  test('a search in which nothing is committed is inconclusive', async () => {
    const search = ['search', '--runs', '5', '--jobs', '1'];
    const { exit, text } = await play("show(isFirst ? 'leader' : 'follower', 1, [1]);", {}, search);
    expect(text).toMatch(/no run tested raft\/leader-completeness, raft\/state-machine-safety/);
    expect(exit).toBe(3);
  });

  test('an incomplete observation is refused where the invariants are named', async () => {
    const code = "observe({ role: 'leader', currentTerm: 1, commitIndex: 0, log: [] });";
    const { exit, text } = await play(code, { invariants: ['raft/election-safety'] });
    expect(text).toMatch(/n-1: observe failed: term is missing.*Example: /);
    expect(exit).toBe(2);
    expect((await play(code)).exit).toBe(0);
  });

  slow('what follows a blocking sync counts only once the sync has ended', async () => {
    const code = `const term = fs.existsSync('/term') ? 2 : 1;
      show('follower', 0);
      if (isFirst) setTimeout(() => {
        fs.writeFileSync('/term', '');
        fs.fsyncSync(fs.openSync('/', 'r'));
        show('leader', term, [term], 1);
      }, 100);`;
    const crash = async (at: string) =>
      (
        await play(code, {
          faults: [{ at, crash: 'n-1', for: '10ms' }],
          disk: { sync_ms: 50 },
        })
      ).text;
    expect(await crash('110ms')).toContain('✓ passed');
    expect(await crash('400ms')).toContain('✗ raft/leader-completeness: ');
  });

  test.each([
    ["show('leader', 1, [1], 1)", 0],
    ["show('leader', 2, [1], 0)", 0],
    ["show('leader', 1, [1], 0)", 1],
    ["show('candidate', 1)", 1],
  ])('liveness of %s: exit %i', async (state, exit) => {
    const code = `${state};
      observe({ electionTimeoutMs: 50, ...(!isFirst && { role: 'follower' }) });`;
    expect((await play(code, { invariants: ['raft/liveness'], skip: OF_COMMITS })).exit).toBe(exit);
  });

  test('liveness waits for a long timeout that a server reports after its start', async () => {
    const code = `setTimeout(() => {
        show('follower', 0);
        observe({ electionTimeoutMs: 15000 });
      }, 50);
      setTimeout(() => show(isFirst ? 'leader' : 'follower', 1, [1], 1), 12000);`;
    expect((await play(code, { invariants: ['raft/liveness'], duration: '13s' })).exit).toBe(0);
  });

  test('the viewer shows their logs', () => {
    const log = [{ term: 2, command: { type: 'put', key: 'x', value: 1 } }];
    const snapshot = { lastIncludedIndex: 4, lastIncludedTerm: 1 };
    const state = { shown: { role: 'leader', term: 2, commitIndex: 5, log, snapshot } };
    const panel = panelFor('programs');
    expect(panel.lead(state)).toEqual({ role: 'leader', epoch: 2, leads: true });
    const cells = [{ at: 5, epoch: 2, text: 'x=1', stage: 'decided' }];
    expect(panel.row(state)).toMatchObject({ folded: 4, cells });
    expect(panel.row({ shown: { role: 'client' } })).toBeNull();
  });
});

describe('protocol modules', () => {
  const play = (observe: string, more: object = {}) =>
    run(
      `export const protocol = {
        name: 'own', paper: 'none', onMessage: {},
        start(_disk, _options, effects) {
          effects.setTimer('elect', 10, 100);
          return { role: 'follower', log: [] };
        },
        onTimer: { elect(state) { state.role = 'leader'; } },
        observe: ({ role, log }) => (${observe}),
      };`,
      { protocol: './raft.mjs', cluster_config: { nodes: 2 }, ...more },
    );

  test('are checked without being asked', async () => {
    const { text } = await play('{ role, term: 1, commitIndex: 0, log }');
    expect(text).toMatch(/✗ raft\/election-safety: [^]*becomes leader of term 1/);
  });

  test("may name the invariants for an observation in the engine's words", async () => {
    const seen = "{ role, epoch: 1, leads: role === 'leader', decided: 0, log: null }";
    const { text } = await play(seen, { invariants: ['raft/election-safety'] });
    expect(text).toContain('✗ raft/election-safety: ');
  });

  test('a malformed observation is refused', async () => {
    expect(await play('{ role, term: 1, commitIndex: 0, log: log.length }')).toEqual({
      exit: 2,
      text: expect.stringMatching(/observe failed: log is 0, expected an array.*Example/),
    });
  });

  test('an empty group of voters does not hide a stall', async () => {
    const seen = `{ role: 'candidate', term: 1, commitIndex: 0, log, electionTimeoutMs: 50,
      electorates: [['n1', 'n2'], []] }`;
    const { text } = await play(seen, { invariants: ['raft/liveness'] });
    expect(text).toContain('✗ raft/liveness: ');
  });

  test.each([
    ['effects.persist()', '✓ passed'],
    ['effects.persist({ barrier: false })', '✗ raft/leader-completeness: '],
  ])('a sole voter that crashes during %s', async (write, verdict) => {
    const code = `export const protocol = {
      name: 'own', paper: 'none', onMessage: {}, durable: ['term', 'log'],
      start(disk, _options, effects) {
        effects.setTimer('append', 100, 100);
        return { role: 'follower', term: 0, log: [], commitIndex: 0, ...disk };
      },
      onTimer: {
        append(state, effects) {
          if (state.role !== 'leader') state.term++;
          state.role = 'leader';
          state.log = [...state.log, { term: state.term }];
          ${write};
          state.commitIndex = state.log.length;
          effects.setTimer('append', 100, 100);
        },
      },
      observe: ({ role, term, commitIndex, log }) => ({ role, term, commitIndex, log }),
    };`;
    const { text } = await run(code, {
      protocol: './raft.mjs',
      cluster_config: { nodes: 1 },
      disk: { sync_ms: 20 },
      faults: [{ at: '210ms', crash: 'n1', for: '50ms' }],
    });
    expect(text).toContain(verdict);
  });
});
