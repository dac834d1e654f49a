/** The store on a ring in scenarios: its options, its invariants, its mutants. */
import { z } from 'zod';
import { ringInvariants } from './invariants.ts';
import { mutatedRing, ringMutants } from './mutants.ts';
import { defaultOptions, type StoreOptions } from './state.ts';
import { erase, nodeName } from '../../../sim/engine/index.ts';
import type { ClusterFacts, ProtocolEntry } from '../../../sim/scenario/index.ts';
import { mutantEntry } from '../../common/entry.ts';

const count = z.int().min(1).max(1000).optional();
const milliseconds = z.number().positive().max(3_600_000).optional();

const optionsSchema = z
  .strictObject({
    members: z
      .array(z.string())
      .min(1)
      .optional()
      .describe(
        'Who is in the ring at first: [n1, n2, n3]; the others wait for a request (join-ring). ' +
          'Left out: all nodes.',
      ),
    copies: count.describe('N: so many nodes have a key. Default 3.'),
    write_quorum: count.describe('W: so many have stored a write that is confirmed. Default 2.'),
    read_quorum: count.describe('R: so many are heard before a read is answered. Default 2.'),
    virtual_nodes: count.describe('Places on the ring for each node. Default 16.'),
    resend_ms: milliseconds.describe('Who has not answered is asked again after so long.'),
    gossip_ms: milliseconds.describe('So often a node compares its copies with another one.'),
  })
  .describe('Options of the store on a ring.');

type Written = z.output<typeof optionsSchema>;

export const consistentHashingEntry: ProtocolEntry = {
  name: 'consistent-hashing',
  description: 'Keys on a ring with copies at the next nodes, which come and go (Dynamo).',
  create: (mutants) => erase(mutatedRing(mutants)),
  optionsSchema,
  options,
  optionProblems,
  consistency: 'eventual',
  invariants: ringInvariants,
  operations: 'map',
  // With a copy at every node no key ever moves.
  searchOptions: () => ({ copies: 1, write_quorum: 1, read_quorum: 1 }),
  searchRequests: () => [{ type: 'join-ring' }, { type: 'leave-ring' }],
  mutants: ringMutants.map((mutant) => mutantEntry('consistent-hashing', mutant)),
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { latencyMs, syncMs }: ClusterFacts,
): StoreOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  // An answer takes a round trip and the syncs of both sides.
  const patienceMs = Math.ceil(6 * (latencyMs + syncMs));
  return Object.freeze({
    members: written.members === undefined ? null : Object.freeze(written.members),
    copies: written.copies ?? defaultOptions.copies,
    writeQuorum: written.write_quorum ?? defaultOptions.writeQuorum,
    readQuorum: written.read_quorum ?? defaultOptions.readQuorum,
    virtualNodes: written.virtual_nodes ?? defaultOptions.virtualNodes,
    resendMs: written.resend_ms ?? Math.max(defaultOptions.resendMs, patienceMs),
    resends: defaultOptions.resends,
    gossipMs: written.gossip_ms ?? Math.max(defaultOptions.gossipMs, patienceMs),
  });
}

function optionProblems(writtenOptions: Readonly<Record<string, unknown>>, nodes: number) {
  const written: Written = optionsSchema.parse(writtenOptions);
  const names = Array.from({ length: nodes }, (_, i) => nodeName(i));
  const copies = written.copies ?? defaultOptions.copies;
  return [
    ...(written.members ?? [])
      .filter((name) => !names.includes(name))
      .map((name) => ({
        option: 'members',
        message: `expected one of n1 to n${nodes}, found "${name}"`,
      })),
    ...(['write_quorum', 'read_quorum'] as const)
      .filter((option) => (written[option] ?? 1) > copies)
      .map((option) => ({
        option,
        message: `expected at most ${copies}, the copies of a key, found ${written[option]}`,
      })),
  ];
}
