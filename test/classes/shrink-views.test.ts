/** The failure of a class whose leaders take turns shrinks to the views that it needs. */
import { expect, test } from 'vitest';
import { EventKind } from '../../sim/engine/index.ts';
import type { Move } from '../../sim/shrink/steps/move.ts';
import { Translation } from '../../sim/shrink/steps/translation.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { classProject } from './project.ts';

const { folder, run } = classProject();

/** Its bug: when a leader sends its block again, the block has another value. */
const CHAIN = `export default function createNode({ id, nodes, peers, send }) {
  const decisions = [];
  const leads = () => nodes[decisions.length % nodes.length] === id;
  function propose() {
    const block = { type: 'block', view: decisions.length, value: 'a' + decisions.length };
    for (const peer of peers) send(peer, block);
    setTimeout(function again() {
      for (const peer of peers) send(peer, { ...block, type: 'retry', value: 'b' });
    }, 500);
    decide(block);
  }
  function decide({ view, value }) {
    if (view !== decisions.length) return;
    decisions.push(value);
    if (leads()) setTimeout(propose, 100);
  }
  if (leads()) setTimeout(propose, 100);
  return {
    receive: (_from, block) => decide(block),
    observe: () => ({ decisions, view: decisions.length, role: leads() ? 'primary' : 'backup' }),
  };
}`;

slow('without two calm views, the first node takes the part of the third', async () => {
  const calm = (leader: string, others: readonly string[]) => [
    `fire ${leader} propose`,
    ...others.map((node) => `deliver ${node}<-${leader} block`),
  ];
  const schedule = [
    ...calm('n1', ['n2', 'n3', 'n4']),
    ...calm('n2', ['n1', 'n3', 'n4']),
    'fire n3 propose',
    'fire n3 again',
    'deliver n4<-n3 retry',
  ];
  const found = await run(CHAIN, { cluster_config: { nodes: 4 }, schedule, seed: 1 });
  expect(found.code, found.text).toBe(1);
  const { out } = await cli(['shrink', found.trace, '-j1', '--out', `${folder}/short.msgpack`]);
  expect(out).toContain('n1 → n2 retry view=0');
  expect(out).toContain('11 → 3 events');
});

test('a lie gets the views, digests and signatures of the shorter run', () => {
  const vote = (view: number, block: string, tag: number) => ({
    type: 'vote',
    view,
    block,
    signature: { signer: 'n1', tag },
  });
  const proposal = (view: number, highView: number, proof: object) => ({
    kind: 'lie',
    instead: { type: 'proposal', view, highView, lockedView: -1, proof: [proof, proof] },
  });
  const translation = new Translation();
  translation.learn([vote(6, 'ab', 77)], [vote(2, 'cd', 88)]);
  const lie = { kind: EventKind.fault, payload: proposal(7, 6, vote(6, 'ab', 77)) };
  expect(translation.ofLie(lie as unknown as Move).payload).toEqual(
    proposal(3, 2, vote(2, 'cd', 88)),
  );
});
