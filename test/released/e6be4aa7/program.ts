/** What a program written for release e6be4aa7 adds to that of 8fc1bea4, which it could use too. */
import { join } from 'node:path';
import * as fc from 'fast-check';
import type { CreateNode, Host, HostDisk, HostedNode, ReplicaAdapter } from 'schism';
import type { Invariant } from 'schism/engine';
import { plugin, schedules, subject, type PluginOptions } from 'schism/property';
import { program as earlier } from '../8fc1bea4/program.ts';

type Maybe<Value> = Value | undefined;

/** Each reader states the type of every field that it reads. */
export const readers = {
  plugin: (it: PluginOptions): [Maybe<string>, Maybe<boolean>, Maybe<boolean>] => [
    it.out,
    it.strict,
    it.requireAllRuns,
  ],
  invariant: (it: Invariant): Maybe<boolean> => it.needsOnlyQuorum,
  host: (it: Host): [string, string[], string[]] => [it.id, it.peers, it.nodes],
  node: (it: HostedNode): [object, Maybe<boolean>] => [it.observe(), it.deduplicates],
};

export const createNode: CreateNode<string, number> = async (host) => {
  const disk: HostDisk<number> = host.disk;
  await disk.write((disk.read() ?? 0) + 1);
  return {
    receive: (from, text) => host.verify(host.sign(text), text) && host.send(from, text),
    submit: ({ type }) => host.call<number>('n1', type, 500),
    observe: () => ({ decisions: [] }),
  };
};

export const adapter: ReplicaAdapter = () => {
  const elements = new Set<string>();
  return { add: ({ element }) => elements.add(element), read: () => elements };
};

export async function program(): Promise<object> {
  const cluster = { cluster_config: { nodes: 3 } };
  const raft = schedules(subject({ protocol: 'raft', ...cluster }));
  const right = fc.property(raft, (run) => run.holds('raft/election-safety'));
  fc.assert(right, { seed: 1, numRuns: 5, plugins: [plugin({ requireAllRuns: true })] });

  const forgets = subject({ protocol: join(import.meta.dirname, 'forgets.mjs'), ...cluster });
  const wrong = fc.property(schedules(forgets), (run) => run.holds());
  const { counterexample } = fc.check(wrong, { seed: 1, numRuns: 1000, endOnFailure: true });
  return { ...(await earlier()), ofClass: counterexample?.[0].violation?.invariant };
}
