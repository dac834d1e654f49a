/** The notes of Raft, Multi-Paxos and PBFT are true, with and without mutants. */
import { readFileSync } from 'node:fs';
import { describe, expect } from 'vitest';
import {
  catalogue,
  mutants,
  mutantScenario,
  scriptScenario,
} from '../../sim/load/registry/index.ts';
import { subject, subjectOf, type Subject } from '../../sim/load/run/index.ts';
import type { MutantEntry, ProtocolEntry } from '../../sim/scenario/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';
import { allTraces } from '../regression/traces.ts';
import { Audit } from './audit.ts';
import { multiPaxosClaims } from './multi-paxos-claims.ts';
import { pbftClaims } from './pbft-claims.ts';
import { raftClaims } from './raft-claims.ts';

const shipped = (id: string): string => readFileSync(`scenarios/${id}.yaml`, 'utf8');

/** A cluster of three that elects n1, and then takes these steps. */
function scripted(protocol: string, options: object, steps: readonly string[]): string {
  const schedule = ['expire n1 election', 'fire n1 election', 'run 100ms', ...steps];
  return JSON.stringify({
    protocol,
    options,
    cluster_config: { nodes: 3 },
    duration: '3s',
    schedule,
  });
}

/** The paper's rules, with the options that the scenario's mutant turns on. */
function withoutMutants(text: string, protocol: string): Subject {
  const entry = catalogue.protocols.get(protocol) as ProtocolEntry;
  const correct = new Map([[protocol, { ...entry, create: () => entry.create([]) }]]);
  return subjectOf(text, 'correct.yaml', { ...catalogue, protocols: correct });
}

/** A mutant's script, played by the correct protocol. Its client writes, whatever the seed. */
function correctedScript(id: string): string {
  const mutant = mutants().find((one) => one.id === id) as MutantEntry;
  const workload = { clients: 1, operations: { kind: 'register', reads: 0 } };
  return JSON.stringify({ ...scriptScenario(mutant), workload, mutants: [] });
}

function underFaults(mutant: MutantEntry): Subject {
  return subject({
    ...mutantScenario(mutant, catalogue.protocols.get(mutant.protocol) as ProtocolEntry),
    random_faults: { kinds: ['crashes', 'partitions', 'messages'], every: '200ms' },
  });
}

const protocols = [
  {
    name: 'raft',
    claims: raftClaims,
    files: [
      ...[
        'duplicate-request-cured',
        'membership-joint',
        'single-change-2015-cured',
        'stale-read',
        'partial-quorum-loss-cured',
      ].map((id) => shipped(`raft/${id}`)),
      scripted('raft', { members: ['n1', 'n2'], max_uncommitted_bytes: 10 }, [
        'request {leader} transfer-leadership to=n3',
        'request {leader} leave-joint',
        'request {leader} put x 1',
        'request {leader} put x 2',
        'crash n2',
        'request n1 transfer-leadership to=n2',
      ]),
      scripted('raft', {}, ['request n1 change-membership remove=n1']),
    ],
  },
  {
    name: 'multi-paxos',
    claims: multiPaxosClaims,
    files: [
      shipped('paxos/log-holes'),
      shipped('raft/duplicate-request-cured').replace('protocol: raft', 'protocol: multi-paxos'),
      scripted('multi-paxos', { reads: 'local' }, [
        'request n1 get x',
        'request n1 change-membership add=n2',
        'request n1 change-membership remove=n1',
        'request n1 change-membership remove=n2',
      ]),
      scripted('multi-paxos', { snapshot_threshold: 1 }, [
        'crash n3',
        'request n1 put x 1',
        'request n1 put x 2',
        'run 100ms',
        'crash n1',
        'restart n3',
        'expire n3 election',
        'fire n3 election',
        'run until leader elected',
        'crash n2',
      ]),
    ],
  },
  {
    name: 'pbft',
    claims: pbftClaims,
    files: [
      ...[
        'byzantine/equivocating-primary',
        'byzantine/corrupt-message-with-checksum',
        'byzantine/lost-certificate',
      ].map(shipped),
      correctedScript('pbft-readonly-lone-replica'),
    ],
  },
];

describe.each(protocols)('$name', ({ name, claims, files }) => {
  slow('writes only true notes, under every mutant', () => {
    const kinds = new Set<string>();
    const falseNotes: string[] = [];
    const check = (one: Subject, seed: string, maxEvents: number): string => {
      const audit = new Audit(claims);
      const prepared = one.prepare(seed);
      const limits = { ...prepared.limits, maxEvents };
      const { hash } = runScenario({ ...prepared, limits }, { observers: [audit] });
      for (const kind of audit.kinds) kinds.add(kind);
      falseNotes.push(
        ...audit.falseNotes.slice(0, 1).map((note) => `[${one.scenario.mutants.join()}] ${note}`),
      );
      return hash;
    };

    for (const text of files) check(subject(text), '1', 3000);
    // A stored trace leads into its mutant's branch, and without the mutant into the right one.
    for (const { header, footer } of allTraces().get(name)?.values() ?? []) {
      const mutated = subject(header.scenario.text);
      expect(check(mutated, header.seed, Infinity)).toBe(footer?.hash);
      check(withoutMutants(header.scenario.text, name), header.seed, 300);
    }
    for (const mutant of mutants().filter(({ protocol }) => protocol === name)) {
      check(underFaults(mutant), mutant.id, amount(600, 20_000));
    }

    expect.soft(falseNotes).toEqual([]);
    expect(Object.keys(claims).filter((kind) => !kinds.has(kind))).toEqual([]);
  });
});
