/** The attack learns classes that work by timers, and finds their missing checks. */
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect } from 'vitest';
import { timed } from '../../sim/engine/index.ts';
import { subject } from '../../sim/frontends/property/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { attack } from '../../sim/search/attack/index.ts';
import { libraryOf, type Library } from '../../sim/search/attack/library.ts';
import { explore, only, SearchContext } from '../../sim/search/index.ts';
import { checkUnderAttack } from '../../sim/search/strategies/byzantine-progress.ts';
import { FLAWS } from '../corpus/numbered-pbft/flaws.ts';
import { applyEdit } from '../corpus/edits.ts';
import { slow } from '../helpers/slow.ts';
import { clusterOf, type Chain } from './chains/cluster.ts';

const root = mkdtempSync(join(tmpdir(), 'schism-timed-attack-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function copyOf(source: string): string {
  const folder = mkdtempSync(join(root, 'class-'));
  cpSync(join(import.meta.dirname, source), folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  return folder;
}

function libraryFor(cluster: Subject): Library {
  const { makeWorld, scope } = searchOf(cluster, { seed: '1' });
  return libraryOf(new SearchContext(makeWorld, scope, '1'));
}

function violatedIn(cluster: Subject, runs: number): string | undefined {
  const search = searchOf(cluster, { seed: '1', portfolio: only(attack) });
  return explore(search, { runs }).found?.violation.invariant;
}

const LEARNED: Record<Chain, object> = {
  tendermint: { phases: ['proposal', 'prevote', 'precommit'], votesToLeave: true },
  hotstuff: { phases: ['proposal', 'vote'], viewsPerDecision: 4 },
};

for (const chain of ['tendermint', 'hotstuff'] as const) {
  slow(`the attack learns ${chain}, and does not accuse it`, () => {
    const library = libraryFor(clusterOf(chain, true));
    expect(library).toMatchObject({ ...LEARNED[chain], isChain: true, changesView: true });
    expect(library.certificates.map(({ example }) => example['type'])).toContain('proposal');
    expect(violatedIn(clusterOf(chain, true), 20)).toBeUndefined();
  });
}

slow(
  'progress is checked during lies only if the rotation has enough correct leaders in a row',
  () => {
    const { makeWorld, scope } = searchOf(clusterOf('tendermint', true), { seed: '1' });
    const context = new SearchContext(makeWorld, scope, '1');
    const checkWith = (viewsPerDecision: number) =>
      checkUnderAttack(context, 0, context.copy(0, timed), {
        viewsPerDecision,
        hasUnsigned: false,
      });
    expect(checkWith(1)).toMatchObject({ violation: null });
    // Streamlet's first decision takes two views, but it needs five such leaders.
    expect(checkWith(2)).toBeNull();
  },
);

const BUGS: Record<string, [chain: Chain, needsLiar: boolean, find: string, replace: string]> = {
  'ignores its lock': ['tendermint', false, 'lockedRound <= validRound ||', 'true ||'],
  'only counts the proof of a lock': [
    'tendermint',
    true,
    "this.isProved({ type: 'prevote', height, round: validRound, value }, proof)",
    'proof.length >= this.quorum',
  ],
  'takes a short proof': ['tendermint', true, 'signer)).size >= this.quorum', 'signer)).size >= 2'],
  'votes for a stale branch': ['hotstuff', true, 'return extendsLock ||', 'return true ||'],
};

for (const [bug, [chain, needsLiar, find, replace]] of Object.entries(BUGS)) {
  slow(`the attack finds a ${chain} that ${bug}`, () => {
    const folder = copyOf('chains');
    applyEdit(folder, { file: `${chain}.ts`, find, replace });
    expect(violatedIn(clusterOf(chain, needsLiar, folder), 150)).toMatch(/^consensus\//);
  });
}

/** On the network, a proposal of this HotStuff has its view only in its block, under this name. */
const nesting = (name: string): string => `import createHotStuff from './hotstuff-node.ts';
export default function createNode(host) {
  function send(to, message) {
    const { type, signature, view, ...rest } = message;
    const nested = { type, block: { ${name}: view, ...rest }, signature };
    host.send(to, type === 'proposal' ? nested : message);
  }
  const node = createHotStuff({ ...host, send });
  function receive(from, message) {
    if (message.type !== 'proposal') return node.receive(from, message);
    const { block: { ${name}: view, ...inner } = {}, ...outer } = message;
    return node.receive(from, { ...outer, view, ...inner });
  }
  return { ...node, receive };
}`;

function wrapped(folder: string, source: string): Subject {
  writeFileSync(join(folder, 'wrapper.mjs'), source);
  return subject({
    protocol: join(folder, 'wrapper.mjs'),
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: true },
  });
}

slow('the attack finds the view of a proposal in its block', () => {
  const cluster = wrapped(copyOf('chains'), nesting('view'));
  expect(libraryFor(cluster)).toMatchObject({ placeNames: ['view'], viewsPerDecision: 4 });
});

slow('it is a gap if the proposals and votes of a chain have no position in common', () => {
  const cluster = wrapped(copyOf('chains'), nesting('round'));
  const search = searchOf(cluster, { seed: '1', portfolio: only(attack) });
  expect(explore(search, { runs: 1 }).tally).toHaveProperty('attack-without-phases');
});

/** All messages of this class have the same type. */
const wrapping = (file: string): string => `import createInner from './${file}';
export default function createNode(host) {
  const send = (to, payload) => host.send(to, { type: 'consensus', payload });
  const node = createInner({ ...host, send });
  return { ...node, receive: (from, { payload }) => payload && node.receive(from, payload) };
}`;

slow.each([
  ['chains', 'hotstuff-node.ts'],
  ['../corpus/numbered-pbft', 'node.mjs'],
])('it is a gap if the proposals and votes in %s have one type', (source, file) => {
  const cluster = wrapped(copyOf(source), wrapping(file));
  const search = searchOf(cluster, { seed: '1', portfolio: only(attack) });
  expect(explore(search, { runs: 1 }).tally).toHaveProperty('attack-without-phases');
});

const BATCHING = `import createPbft from './node.mjs';
export default function createNode(host) {
  const node = createPbft(host);
  function submit(command) {
    if (node.observe().role === 'primary') setTimeout(() => node.submit(command), 100);
    else node.submit(command);
  }
  return { ...node, submit };
}`;

slow('the attack finds a missing check in a PBFT whose primary proposes from a timer', () => {
  const folder = copyOf('../corpus/numbered-pbft');
  applyEdit(folder, { file: 'pbft.mjs', find: '', replace: '', ...FLAWS['new-view-proof'] });
  writeFileSync(join(folder, 'batching.mjs'), BATCHING);
  const cluster = subject({
    protocol: join(folder, 'batching.mjs'),
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: true },
    invariants: ['consensus/voting', 'liveness/decides-after-lies'],
  });
  expect(libraryFor(cluster)).toMatchObject({ proposesFromTimer: true, isChain: false });
  expect(violatedIn(cluster, 150)).toMatch(/^consensus\//);
});
