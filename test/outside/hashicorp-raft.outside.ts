/** The shipped scenario for HashiCorp's Raft passes, and catches the mistakes planted in it. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { eventually } from '../../scenarios/servers/hashicorp-raft/rules.ts';
import { missingGo } from '../../scripts/wasm/toolchains.ts';
import type { World } from '../../sim/engine/index.ts';
import { search } from '../../sim/pipeline/find/search.ts';
import { stateOf } from '../../sim/programs/cluster/checks/observed-states.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { opened } from '../linux/servers.ts';
import { isHangAfterSnapshot, type Member } from './hashicorp-raft-hang.ts';
import { isSkipped, missingC } from './languages/nodes.ts';

const [GOPATH, SOURCES] = ['/usr/share/gocode', 'scenarios/servers/hashicorp-raft'];
const folder = resolve(temporaryFolder());
const built = join(folder, 'raft');
const missingRaft = existsSync(join(GOPATH, 'src/github.com/hashicorp/raft'))
  ? null
  : 'apt-get install golang-github-hashicorp-raft-dev';

const ALL = '[raft-1, raft-2, raft-3, raft-4]';
/** A slow disk leaves time between a snapshot and its file. */
const TIMELINE = `faults:
  - { at: 1500ms, disk: { nodes: ${ALL}, problem: slow, by: 50ms }, for: 1400ms }
  - { at: 3s, crash: ${ALL}, for: 10ms }`;

async function targetWith(bug: string, faults: string) {
  const text = readFileSync(`${SOURCES}.yaml`, 'utf8')
    .replace('./hashicorp-raft/raft', built)
    .replace('args: [', `args: [-bug=${bug}, `)
    .replace(/^faults: .*/m, faults)
    .replace(/^duration: .*/m, 'duration: 5s');
  return { subject: await opened('hashicorp-raft', text), seed: '1' };
}

async function searched(bug: string, runs: number) {
  return search(await targetWith(bug, `${TIMELINE}\nallowed_faults: []`), { runs });
}

const skips = isSkipped("HashiCorp's Raft", missingC ?? missingGo() ?? missingRaft);
describe.skipIf(skips)("HashiCorp's Raft (seed 1)", { timeout: 900_000 }, () => {
  beforeAll(() => {
    const env = { ...process.env, CGO_ENABLED: '0', GO111MODULE: 'off', GOPATH };
    cpSync(SOURCES, folder, { recursive: true });
    cpSync('test/outside/hashicorp-raft-history.go', join(folder, 'history.go'));
    execFileSync('go', ['build', '-o', built, '.'], { cwd: folder, env });
  }, 300_000);

  test('passes a power cut, and all five invariants are tested', async () => {
    const { found, tally } = await searched('', 2);
    expect(found?.violation).toBeUndefined();
    expect(tally).toHaveProperty('fault crash');
    expect(
      Object.keys(tally).filter((key) => /^(?:open raft|raft-lacks|raft-term-lost)/.test(key)),
    ).toEqual([]);
  });

  test('has only its known bugs in a search with partitions, pauses and crashes', async () => {
    // The library really breaks this rule: see the gallery.
    const skip = 'skip: [always/a-conflicting-log-is-discarded]';
    const target = await targetWith('', `faults: [partition, pause, crash]\n${skip}`);
    let latest: World | undefined;
    const { found } = await search(target, {
      runs: amount(8, 300),
      onWorld(world) {
        latest = world;
      },
      isWanted(_run, violation) {
        if (violation === null || latest?.violation !== violation) return true;
        const members = latest.nodes.map((node) => ({ id: node.id, ...stateOf(node)?.shown }));
        return !isHangAfterSnapshot(violation, members);
      },
    });
    expect(found?.violation).toBeUndefined();
  });

  test.each([
    ['no-sync', /^raft\//],
    ['partial-restore', /one-index-has-one-state/],
    ['late-snapshot', /commands-are-applied-once/],
  ])('with the mistake %s, violates %s', async (bug, invariant) => {
    expect((await searched(bug, 60)).found?.violation.invariant).toMatch(invariant);
  });

  test.each([
    ['discard confirm append', undefined],
    ['confirm', 'always/a-conflicting-log-is-discarded'],
    ['compact confirm', 'always/a-conflicting-log-is-discarded'],
    ['append', 'raft/log-matching'],
  ])('after a snapshot that contradicts the log, "%s" violates: %s', async (HISTORY, invariant) => {
    const text = JSON.stringify({
      programs: { raft: { run: built, env: { HISTORY } } },
      always: './hashicorp-raft/rules.ts',
      allowed_faults: [],
      duration: '1s',
    });
    const subject = await opened('hashicorp-raft', text);
    const { found } = await search({ subject, seed: '1' }, { runs: 1 });
    expect(found?.violation.invariant).toBe(invariant);
  });
});

const leader = {
  id: 'a',
  role: 'leader',
  applied: 5,
  confirmed: { after: 4, members: ['a', 'b'] },
};

test.each([
  ['a leader commits', [{ id: 'a', role: 'candidate' }]],
  ['every member catches up', [leader, { id: 'b', applied: 3 }]],
  ['every call of the operator returns', [leader, { id: 'c', calls: 'Snapshot' }]],
])('only the rule "%s" refuses its wrong state', (title, raft) => {
  const broken = Object.entries(eventually).filter(([, rule]) => rule({ raft }) !== true);
  expect(broken.map(([name]) => name)).toEqual([title]);
});

describe('the hang after a snapshot', () => {
  const shared = { term: 7, commitIndex: 17, snapshot: { lastIncludedIndex: 17 } };
  const blocked: Member = { ...shared, id: 'a', role: 'leader', log: [{ term: 7 }] };
  const stuck: Member = { ...shared, id: 'b', log: [{ term: 6 }] };

  test.each([
    ['eventually/a-leader-commits', '', true],
    ['eventually/every-member-catches-up', 'b has not applied entry 18', true],
    ['eventually/every-member-catches-up', 'c has not applied entry 18', false],
    ['eventually/every-call-of-the-operator-returns', 'c still waits for Snapshot', false],
    ['raft/log-matching', '', false],
  ])('explains %s "%s": %s', (invariant, message, explains) => {
    expect(isHangAfterSnapshot({ invariant, message }, [blocked, stuck])).toBe(explains);
  });

  test.each([
    ['no leader', [{ ...blocked, role: 'candidate' }, stuck]],
    ['a leader that has committed without the follower', [{ ...blocked, commitIndex: 18 }, stuck]],
    [
      'a later conflict',
      [
        { ...blocked, log: [{ term: 6 }, { term: 7 }] },
        { ...stuck, log: [{ term: 6 }, { term: 6 }] },
      ],
    ],
    ['no conflict', [blocked, { ...stuck, log: [{ term: 7 }] }]],
    ['a follower that only lags', [blocked, { ...stuck, log: [] }]],
    ['a follower that has not heard the leader', [blocked, { ...stuck, term: 6 }]],
  ])('is not a hang with %s', (_, members) => {
    const violation = { invariant: 'eventually/a-leader-commits', message: '' };
    expect(isHangAfterSnapshot(violation, members)).toBe(false);
  });
});
