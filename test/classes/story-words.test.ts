/** A story names the timers of a class by what they do, and keeps the fields that decide. */
import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import type { Plain } from '../../sim/engine/index.ts';
import { messageTexts } from '../../sim/classes/deciding-fields.ts';
import { envelopeOf } from '../../sim/classes/messages.ts';
import { titleOf } from '../../sim/classes/timer-titles.ts';
import { withShortDigests } from '../../sim/report/story/index.ts';
import { classProject, moduleWith } from './project.ts';

const { run } = classProject();

test.each([
  ['() => this.consensus().onTimeout(round)', 'onTimeout'],
  ['() => __privateMethod(this, _Node_instances, campaign_fn).call(this)', 'campaign'],
  ['() => __privateMethod(this, _Node_instances, get_fn).call(this).onTimeout()', 'onTimeout'],
  ['() => __classPrivateFieldGet(this, _Node_instances, "m", _Node_tick).call(this)', 'tick'],
  ['async () => { this.logger.debug(text()); await this.propose(); this.reset(); }', 'propose'],
  ['() => { if (this.leads()) void this.beat().catch(report); }', 'beat'],
  ['() => step === 1 && vote(null)', 'vote'],
  ['() => this.emit("heartbeat timeout")', 'heartbeat-timeout'],
  ['() => { count++; }', null],
])('the timer %s is called %s', (source, title) => {
  expect(titleOf(runInThisContext(source) as () => void)).toBe(title);
});

test('a schedule keeps the name of a timer, and its story has the better one', async () => {
  const source =
    moduleWith(`const self = { engine: () => ({ onTimeout: () => decisions.push(host.id) }) };
    setTimeout(() => self.engine().onTimeout(), 100);`);
  const { code, text } = await run(source, { schedule: ['fire n1 engine', 'fire n2 engine'] });
  expect(code, text).toBe(1);
  expect(text).toMatch(/n2's onTimeout timer of 100 ms \(node\d+\.js:4\) fires/);
});

test('a timer behind a wrapper has the line that called the wrapper', async () => {
  const source = moduleWith(`const after = (ms, fn) => setTimeout(() => fn(), ms);
    after(100, () => decisions.push(host.id));`);
  const { text } = await run(source, { schedule: ['fire n1 fn', 'fire n2 fn'] });
  expect(text).toMatch(/n2's fn timer of 100 ms \(node\d+\.js:3, from line 4\) fires/);
});

test('a node that is still loading has lost nothing', async () => {
  const source = `export default async (host) => {
    if (host.disk.read() !== null) await new Promise((end) => setTimeout(end, 50));
    const { term, log } = host.disk.read() ?? { term: 1, log: [{ term: 1 }, { term: 1 }] };
    host.disk.writeSync({ term, log: log.slice(0, 1) });
    setTimeout(function fail() { throw new Error('enough'); }, 1000);
    const state = { role: 'follower', term, votedFor: null, commitIndex: 0, log };
    return { receive() {}, observe: () => state };
  };`;
  const faults = [{ at: '100ms', crash: ['n1'], for: '100ms' }];
  const { text } = await run(source, { faults });
  expect(text).toContain('n1 has lost entry 2 of term 1');
  expect(text).not.toMatch(/term 0|entries 1–2/);
});

test('digests keep as much of their beginning as tells them apart', () => {
  const [a, b, c = ''] = ['3fa9c1e0', '3fa9c1e7', 'b0'].map((start) => start.padEnd(64, '5'));
  const others = `n=${'1'.repeat(30)} hash 0cabba0df6024b44 at ${'folder/'.repeat(8)}`;
  const texts = [`${a} ${b} ${others}`, `${c.slice(0, 16)}… 0x${c} ${'Qk9E'.repeat(10)}WQ==`];
  const lines = withShortDigests(texts.map((text) => ({ at: 0, text, details: [] })));
  expect(lines.map(({ text }) => text)).toEqual([
    `3fa9c1e0… 3fa9c1e7… ${others}`,
    'b05555… 0xb05555… Qk9EQk…',
  ]);
});

function textsOf(bodies: readonly Plain[], violation = ''): string[] {
  const messages = bodies.map((body) => ({ message: envelopeOf(body), sender: 'n1' }));
  return messageTexts(messages, violation);
}

const government = { promise: '1/0', majority: ['n1', 'n2'], minority: ['n3'], map: { n1: 1 } };
const write = (promise: number, value: string) => ({
  type: 'write',
  promise,
  government,
  register: {
    previous: null,
    body: { kind: 'entry', createdBy: 'the first client', at: { value } },
  },
});

test('a nested field that differs takes the place of one that does not', () => {
  expect(textsOf([write(1, 'x=1'), write(2, 'x=2')])[1]).toMatch(
    /^promise=2 government=… register=\S+.* register\.body\.at\.value=x=2$/,
  );
});

test('a nested field that the violation quotes is shown, even in a single message', () => {
  expect(textsOf([write(1, 'x=1')])[0]).not.toContain('x=1');
  expect(textsOf([write(1, 'x=1')], 'n2 has decided "x=1"')[0]).toContain('value=x=1');
});

const vote = (node: string, round: number, tag = 123_456_789) => ({
  type: 'vote',
  round,
  value: 'a block',
  node,
  signature: { signer: node, tag },
});

test('a proof shows how its votes differ', () => {
  const proposal = (...proof: Plain[]) => ({ type: 'proposal', round: 2, proof });
  const [right, forged] = textsOf([
    proposal(vote('n1', 1), vote('n2', 1), vote('n3', 1)),
    proposal(vote('n1', 1), vote('n1', 0), vote('n1', 1)),
  ]);
  expect(right).toContain('proof[].node=n1,n2,n3');
  expect(forged).toContain('proof[].round=1,0,1 proof[].node=n1,n1,n1');
});

test("the sender's signature is shown only if nothing else tells two messages apart", () => {
  expect(textsOf([vote('n1', 0), vote('n1', 0), vote('n1', 0, 7), vote('n2', 0, 8)])).toEqual([
    'round=0 value=a block node=n1',
    'round=0 value=a block node=n1',
    'round=0 value=a block node=n1 (another signature.tag: 7)',
    'round=0 value=a block node=n2 signature={signer:n2,tag:8}',
  ]);
});
