/** Searches with Byzantine nodes: lies are choices, with a budget and a name, and are shrunk. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openScenario } from '../../sim/load/run/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { ChoiceClass, Choices, timed, valueOf, type Enabled } from '../../sim/engine/index.ts';
import { failureOf, searchOf } from '../../sim/pipeline/index.ts';
import { shrinkRequestOf } from '../../sim/shrink/request.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { shrink } from '../../sim/shrink/steps/index.ts';
import {
  defaultPortfolio,
  SearchContext,
  only,
  RandomWalk,
  ScopedBounds,
} from '../../sim/search/index.ts';
import { randomWalk } from '../../sim/search/strategies/random-walk.ts';
import { finds } from '../helpers/finds.ts';
import { slow } from '../helpers/slow.ts';
import { temporaryFolder } from '../cli/harness.ts';

const withByzantine = `
name: a leader of four servers may lie
protocol: raft
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [n2] }
options: { max_entries: 1, snapshot_threshold: 0 }
invariants: [raft/election-safety, raft/log-matching, raft/state-machine-safety]
expect: violates
beyond_tolerance: true
`;
const honest = withByzantine.replace('[n2]', 'false');

function subject(text: string) {
  return subjectOf(text, 'test.yaml', catalogue);
}

/** Performs one run with uniform choices, and records what was enabled at each step. */
function play(text: string, seed: number, see: (enabled: Enabled) => void): void {
  const { makeWorld, scope } = searchOf(subject(text), { seed: '1' });
  const walk = new RandomWalk(seed);
  const strategy = {
    ...timed,
    order: 'untimed' as const,
    draw: valueOf,
    choose(enabled: Enabled) {
      see(enabled);
      return walk.choose(enabled);
    },
  };
  const context = new SearchContext(makeWorld, scope, '1');
  context.play(context.copy(0, strategy));
}

function liesIn({ ends }: Enabled): number {
  return (ends[ChoiceClass.lie] as number) - (ends[ChoiceClass.lie - 1] as number);
}

test('without Byzantine nodes no lie is offered', () => {
  for (let seed = 0; seed < 5; seed++) {
    play(honest, seed, (enabled) => expect(liesIn(enabled)).toBe(0));
  }
});

test('lies are offered for the messages of a Byzantine node, until the budget is spent', () => {
  const { makeWorld, scope } = searchOf(subject(withByzantine), { seed: '1' });
  const bounds = new ScopedBounds({ ...scope, lies: 2 });
  const world = makeWorld('1', timed);
  const choices = new Choices(bounds).begin(world);
  let told = 0;
  for (let step = 0; step < 200 && world.violation === null; step++) {
    const start = choices.ends[ChoiceClass.lie - 1] as number;
    const offered = liesIn(choices);
    if (told === 2) expect(offered).toBe(0);
    const mayLie = choices.fromLiars().length > 0 && offered > 0;
    const index = mayLie ? start : choices.count > 0 && choices.ends[0] === 0 ? start - 1 : 0;
    if (mayLie) told++;
    const event = choices.take(Math.max(0, index));
    world.perform(event);
    choices.afterEvent();
  }
  expect(told).toBe(2);
});

const folder = temporaryFolder();
const trustingPrograms = {
  'leader.mjs': `import { createServer } from 'node:net';
    createServer((socket) => {
      socket.on('error', () => {}).write('one ');
      setTimeout(() => socket.write('two'), 50);
    }).listen(7000);`,
  'follower.mjs': `import { connect } from 'node:net';
    import { observe } from 'schism/observe';
    let heard = '';
    const socket = connect(7000, 'leader').on('error', () => {});
    socket.on('data', (bytes) => observe({ heard: (heard += bytes) }));`,
  'rules.mjs': `export const always = {
    honest: ({ follower }) => follower.every(({ heard = '' }) => 'one two'.startsWith(heard)),
  };`,
};

slow('the portfolio finds that programs trust a Byzantine one', async () => {
  for (const [name, code] of Object.entries(trustingPrograms)) {
    writeFileSync(join(folder, name), code);
  }
  const text = JSON.stringify({
    programs: { leader: { run: './leader.mjs' }, follower: { run: './follower.mjs', count: 3 } },
    network_assumptions: { byzantine: ['leader'] },
    always: './rules.mjs',
    duration: '1s',
  });
  const opened = await openScenario(text, join(folder, 'trust.yaml'), catalogue);
  if (!opened.ok) throw new Error(opened.problems[0]?.message);
  const found = finds(searchOf(opened.open, { seed: '1' }), { meanRuns: 80 });
  expect(found.violation.invariant).toBe('always/honest');
  const events = found.steps.map(({ identity }) => identity).join('\n');
  expect(events).toMatch(/^fault (?:lie|twin|amnesia)/m);
});

slow.each(['portfolio', 'random-walk'])('%s finds what one Byzantine node does to Raft', (name) => {
  const portfolio = name === 'portfolio' ? defaultPortfolio : only(randomWalk);
  const find = () =>
    finds(searchOf(subject(withByzantine), { seed: '1', portfolio }), { meanRuns: 100 });
  expect(find()).toEqual(find());
});

slow('the shrinker keeps only the necessary lies, and simplifies them', () => {
  const target = subject(withByzantine);
  const search = searchOf(target, { seed: '3', portfolio: only(randomWalk) });
  const found = finds(search, { meanRuns: 100 });
  const shrunk = shrink(shrinkRequestOf(failureOf(target, found)));
  const lies = (shrunk?.steps ?? []).filter(({ fault }) => fault?.kind === 'lie');
  expect(shrunk?.isMinimal).toBe(true);
  expect(lies.length).toBeGreaterThan(0);
  expect(lies.every(({ fault }) => fault?.['instead'] === undefined)).toBe(true);
  expect(lies.every(({ need }) => need !== null)).toBe(true);
});
