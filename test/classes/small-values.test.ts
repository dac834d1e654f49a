/** A short value in a class's message may be data, so a lie changes it. All use seed 1. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject } from './project.ts';

const { search } = classProject();
const LYING = { cluster_config: { nodes: 4 }, network_assumptions: { byzantine: ['n1'] } };
const FLAGS = ['-n150', '--shrink-attempts', '1'];

/** n1 sends `message` to all, and each node decides what `decided` makes of it. */
const trusting = (message: string, decided: string) => `export default (host) => {
  const decisions = [];
  if (host.id === 'n1') setTimeout(() => host.peers.forEach((to) => host.send(to, ${message})), 50);
  return {
    receive: (_from, message) => void (decisions[0] ??= ${decided}),
    observe: () => ({ decisions }),
  };
};`;

slow.each([
  ["{ type: 'INIT', v: 'a' }", 'message.v'],
  ["{ type: 'SEND', payload: 'red' }", 'message.payload'],
  ["['MSG', 7]", 'message[1]'],
  ['{ x: 7 }', 'message.x'],
])('a node that sends %s also sends another value', async (message, decided) => {
  const { text } = await search(trusting(message, decided), LYING, FLAGS);
  expect(text).toContain('✗ consensus/agreement');
});
