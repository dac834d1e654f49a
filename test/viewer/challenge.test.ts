/** Links of live sessions, and the check of a challenge's solutions. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { checksumOf, formatLink, LINK_FORMAT } from '../../sim/report/viewer/live/link.ts';
import { parseLink } from '../../sim/report/viewer/live/parse-link.ts';
import { replay } from '../../sim/report/viewer/live/replay.ts';
import type { Action, Link } from '../../sim/report/viewer/live/request.ts';
import { Session } from '../../sim/report/viewer/live/session.ts';
import { timeOut } from '../../sim/report/viewer/live/timeouts.ts';
import { countOf } from '../../sim/report/viewer/model/challenge.ts';
import { liveProtocols, type Scene } from '../../sim/report/viewer/model/scene.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = mkdtempSync(join(tmpdir(), 'schism-challenge-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const LESSON = 'scenarios/lessons/vote-forgotten.yaml';
const at = (ms: number, action: Action) => ({ atUs: 1000 * ms, action });
const cut: Action = { type: 'cut', sides: [['n1'], ['n3']], drops: true };
const solution: Link = {
  setup: { protocol: 'raft', nodes: 3, mutant: 'vote-not-persisted', hasClient: false, seed: '1' },
  past: [
    at(0, cut),
    at(0, { type: 'expire', node: 'n1', timer: 'election' }),
    at(20, { type: 'crash', node: 'n2' }),
    at(20, { type: 'restart', node: 'n2' }),
    at(20, { type: 'expire', node: 'n3', timer: 'election' }),
  ],
  nowUs: 100_000,
  release: '0.14.0',
};
const linkOf = (change: Partial<Link> = {}): string => formatLink({ ...solution, ...change }) ?? '';
const check = (lesson: string, ...links: string[]) =>
  cli(['view', '--lessons', lesson, '--solution', ...links]);

function lessonWith(before: string, after: string): string {
  const file = join(folder, 'lesson.yaml');
  writeFileSync(file, readFileSync(LESSON, 'utf8').replace(before, after));
  return file;
}

function withChecksum(value: unknown): string {
  const data = Buffer.from(JSON.stringify(value)).toString('base64url');
  return `#live=${data}.${checksumOf(data)}`;
}

test('a link keeps any text, and a lost character or other data is refused', () => {
  const property = fc.property(
    fc.string({ unit: 'grapheme' }),
    fc.nat(),
    fc.jsonValue(),
    (command, place, other) => {
      const past = [at(1, { type: 'request', node: 'n1', command })];
      const link = linkOf({ past });
      expect(parseLink(link)).toEqual({ ...solution, past });
      const lost = place % link.length;
      expect(parseLink(link.slice(0, lost))).toBeTypeOf('string');
      expect(parseLink(link.slice(0, lost) + link.slice(lost + 1))).toBeTypeOf('string');
      expect(parseLink(withChecksum({ ...solution, past: [other] }))).toContain('damaged');
    },
  );
  fc.assert(property, { seed: 1, numRuns: 50 });
});

test('a link is found in any text around it', () => {
  const link = `https://example.org/vote.html${linkOf()}`;
  const pasted = [
    `${link}\n\nada, group 3`,
    `“${link}”.`,
    `[${link.slice(0, 60)}…](${link})`,
    `<p><a href="${link}">${link}</a></p>`,
    link.replaceAll(/.{1,72}/g, '> $&\r\n'),
    link.replaceAll(/.{1,72}/g, '&gt; $&<br />'),
    new URL(link.replaceAll(/.{72}/g, '$& > ')).hash,
    `100%ff https://example.org/redirect?url=${encodeURIComponent(link)}&id=1`,
  ];
  for (const text of pasted) expect(parseLink(text), text).toEqual(solution);
  const property = fc.property(fc.string(), fc.string(), (before, after) => {
    expect(parseLink(before + link + after)).toEqual(solution);
  });
  fc.assert(property, { seed: 1, numRuns: 50 });
  expect(parseLink(`${link} ${linkOf({ nowUs: 1 })}`)).toContain('several links');
});

test('a link names its format, and a later format is not called damaged', () => {
  expect(linkOf()).toBe(withChecksum({ format: LINK_FORMAT, ...solution }));
  for (const content of [solution, { moves: [] }]) {
    const link = withChecksum({ format: LINK_FORMAT + 1, ...content });
    expect(parseLink(link)).toContain('later release');
  }
});

/** The actions of the stage that cannot be refused in this scene. */
function offeredIn({ nodes, messages }: Scene): Action[] {
  const forNodes = nodes.flatMap((one): Action[] => [
    { type: one.status === 'down' ? 'restart' : 'crash', node: one.name },
    { type: 'request', node: one.name, command: 'put x 1' },
    ...timeOut(one),
  ]);
  const types = ['drop', 'deliver', 'duplicate'] as const;
  const forMessages = messages.flatMap(({ identity: event }) =>
    event === null ? [] : types.map((type) => ({ type, event })),
  );
  return [...forNodes, ...forMessages, cut, { type: 'byzantine', node: 'n1' }];
}

slow.each(liveProtocols)('a link repeats a session of %s that went back and forth', (protocol) => {
  const setup = { protocol, nodes: 4, mutant: null, hasClient: true };
  const move = fc.record({ byMs: fc.constantFrom(-30, 0, 0, 7, 90), pick: fc.nat() });
  const property = fc.property(fc.array(move, { minLength: 12 }), (moves) => {
    const played = new Session(setup);
    for (const { byMs, pick } of moves) {
      played.go(Math.max(0, played.world.now + 1000 * byMs));
      if (played.world.violation !== null) break;
      const offered = offeredIn(played.moment().scene);
      played.act(offered[pick % offered.length] as Action);
    }
    const { past, nowUs, scene } = played.moment();
    const link = parseLink(linkOf({ past, nowUs })) as Link;
    const opened = replay(() => new Session(setup), link).session;
    expect(opened.moment().scene.nodes).toEqual(scene.nodes);
    expect(opened.world.eventIndex).toBe(played.world.eventIndex);
  });
  fc.assert(property, { seed: 1, numRuns: 6, endOnFailure: true });
});

test('a session past a limit is neither written nor read', () => {
  const late = { ...solution, nowUs: 300_000_001 };
  const long = { ...solution, past: Array.from({ length: 1000 }, () => at(0, cut)) };
  for (const session of [late, long]) {
    expect(formatLink(session)).toBeNull();
    expect(parseLink(withChecksum(session))).toContain('too long');
  }
});

test('changes of links count once only at one instant', () => {
  const heal = at(0, { type: 'heal', what: 'partitions' });
  expect(countOf([heal, at(0, cut)])).toBe(1);
  expect(countOf([heal, at(1, cut)])).toBe(2);
});

slow.each([
  ['max_actions: 6', 'max_actions: 5', 0, 'solved with 5 of 5 actions'],
  ['max_actions: 6', 'max_actions: 4', 1, 'Too many actions: 5'],
  ['mutant: vote-not-persisted', '', 1, 'election-safety still holds'],
  ['goal: raft/election-safety', 'goal: raft/leader-append-only', 1, 'append-only still holds'],
])("the teacher's file decides, not the link: %s becomes %s", async (before, after, code, text) => {
  const setup = { ...solution.setup, goal: 'raft/election-safety' };
  const link = withChecksum({ ...solution, setup, maxActions: 99 });
  const result = await check(lessonWith(before, after), link);
  expect(result.out).toContain(text);
  expect(result.code).toBe(code);
});

slow('each solution gets one line, whatever is wrong with the others', async () => {
  const { code, out } = await check(
    LESSON,
    linkOf().slice(0, -20),
    join(folder, 'missing.txt'),
    linkOf({ past: [at(0, { type: 'crash', node: 'n1\nn2' })] }),
    linkOf({ past: [at(0, { type: 'byzantine', node: 'n2' })] }),
    linkOf({ past: [at(0, { type: 'drop', event: 'n1<-n2 RequestVote' })] }),
    linkOf({ past: solution.past.toReversed() }),
    linkOf(),
  );
  const lines = [
    /^link 1: unreadable.*damaged/,
    /missing.txt: unreadable/,
    /not solved.*no node "n1 n2"/,
    /not solved. Too many Byzantine/,
    /not solved. Action 1 \(drop\)/,
    /not solved.*earlier than/,
    /^link 7: solved.*both elected/,
  ];
  expect(out.trim().split('\n')).toEqual(lines.map((line) => expect.stringMatching(line)));
  expect(code).toBe(2);
});

slow.each([
  ['mutant: vote-not-persisted', 'mutant: vote-lost', 'has no mutant'],
  ['mutant: vote-not-persisted', 'mutant: quorum-third', 'set nodes: 4'],
  ['goal: raft/election-safety', 'goal: two-leaders', 'has no safety invariant'],
])(
  'a mistake in a challenge is named with its line: %s becomes %s',
  async (before, after, text) => {
    const { code, err } = await check(lessonWith(before, after), linkOf());
    expect(err).toMatch(/lesson.yaml:\d+/);
    expect(err).toContain(text);
    expect(code).toBe(2);
  },
);

slow('--solution needs a lesson that has a challenge', async () => {
  expect((await cli(['view', '--solution', linkOf()])).err).toContain('name the lesson');
  expect((await check('scenarios/lessons/split-vote.yaml', linkOf())).err).toContain(
    'has no "challenge"',
  );
});
