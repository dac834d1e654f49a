/** Journals up to 0.8.0 have the facts of runs as phrases. This file gains no further kind. */
import { runFact } from '../../engine/index.ts';
import type { NamedFacts, PlainKind, RecordFacts, RunFact } from '../../engine/index.ts';

const PLAIN = new Map<string, PlainKind>([
  ['call returned', 'client-returned'],
  ['machine watched', 'machine-watched'],
  ['machine applied', 'machine-applied'],
  ['machine changed', 'machine-changed'],
  ['machine compared', 'machine-compared'],
  ['lacks requirement', 'requirement-unchecked'],
  ['coded known endings', 'ended-by-known'],
  ['coded raft', 'raft-checked'],
  ['lacks raft term', 'raft-term-lost'],
  ['shown history', 'has-history'],
  ['shown read', 'has-read'],
  ['shown read after fault', 'has-read-after-fault'],
  ['shown written value', 'has-read-of-write'],
  ['lacks written value', 'no-read-of-write'],
  ['shown decision', 'has-decision'],
  ['lacks decision', 'no-decision'],
  ['shown reconnect', 'has-reconnect'],
  ['lacks reconnect', 'no-reconnect'],
  ['lacks saved', 'no-saved'],
  ['lacks order', 'orders-differ'],
]);

/** By the words before the name. The first that fits is taken. */
const NAMED: readonly (readonly [string, keyof NamedFacts])[] = [
  ['coded list ', 'field-of-list'],
  ['coded misread ', 'field-misread'],
  ['coded known ending ', 'known-ending'],
  ['coded known ', 'known-entry'],
  ['coded exit ', 'server-exit'],
  ['coded statement ', 'statement-succeeded'],
  ['shown success ', 'request-succeeded'],
  ['coded ', 'field-in-code'],
  ['shown ', 'field-observed'],
  ['lacks verdict ', 'beyond-bounds'],
  ['lacks allowance ', 'bound-refused'],
  ['lacks node ', 'violated-while-down'],
  ['lacks phase ', 'no-quiet-phase'],
  ['lacks exercise ', 'not-exercised'],
  ['lacks end ', 'end-unreached'],
  ['lacks service ', 'outage-unserved'],
  ['lacks progress ', 'stopped-without-faults'],
  ['lacks answer ', 'reads-unfinished'],
  ['lacks report ', 'report-unread'],
  ['lacks restart ', 'restart-pending'],
  ['lacks call ', 'call-refused'],
  ['lacks proof ', 'raft-suspicion'],
];

/** Each group of a pattern is a field. An invariant's id has a slash, unlike the other words. */
const RECORDS: readonly (readonly [RegExp, keyof RecordFacts, object?])[] = [
  [/^lacks (?<invariant>service\/\S+) (?<lack>\S+)$/, 'check-lacks'],
  [/^lacks (?<invariant>raft\/\S+) (?<needs>\S+)$/, 'raft-lacks', { isOptional: false }],
  [/^unreached (?<invariant>\S+) (?<needs>\S+)$/, 'raft-lacks', { isOptional: true }],
  [/^lacks field (?<invariant>\S+) (?<field>\S+)$/, 'field-unreported'],
  [/^coded doubt (?<entry>\d+) (?<about>\S+) (?<name>.*)/s, 'known-doubt'],
  [/^late (?<program>\S+) (?<port>\d+)$/, 'listens-late'],
  [/^lacks success (?<type>\S+) (?<error>.*)/s, 'request-failed'],
  [/^lacks statement (?<statement>.*)\n(?<error>.*)/, 'statement-failed'],
  [/^lacks service (?<program>\S+) (?<call>.*)/s, 'suspect-call'],
  [/^lacks handler (?<program>\S+) (?<exception>.*)/s, 'unhandled-exception'],
  [/^lacks traps (?<why>\S+) (?<file>.*)/s, 'no-traps'],
];
const NUMBERS = new Set(['entry', 'port']);

/** The fact that a key of a journal stands for. No kind of today is the first word of a phrase. */
export function storedFact(key: string): RunFact {
  return PLAIN.get(key) ?? recordFact(key) ?? namedFact(key) ?? (key as RunFact);
}

function recordFact(key: string): RunFact | undefined {
  for (const [pattern, kind, constants] of RECORDS) {
    const groups = pattern.exec(key)?.groups;
    if (groups === undefined) continue;
    const fields = Object.entries(groups).map(([name, text]) => [
      name,
      NUMBERS.has(name) ? Number(text) : text,
    ]);
    return runFact(kind, { ...Object.fromEntries(fields), ...constants });
  }
  return undefined;
}

function namedFact(key: string): RunFact | undefined {
  const [words = '', kind] = NAMED.find(([start]) => key.startsWith(start)) ?? [];
  return kind && runFact(kind, key.slice(words.length));
}
