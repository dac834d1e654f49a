/** The rules that a user can replace, each with its comment and the mutants that break it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as multiPaxos from '../../protocols/multi-paxos/api.ts';
import { multiPaxosMutants } from '../../protocols/multi-paxos/mutants/index.ts';
import * as pbft from '../../protocols/pbft/api.ts';
import { pbftMutants } from '../../protocols/pbft/mutants/index.ts';
import * as raft from '../../protocols/raft/api.ts';
import { raftMutants } from '../../protocols/raft/mutants/index.ts';
import type { Mutant } from '../../sim/engine/index.ts';
import { quoted, table } from './markdown.ts';

interface Ruled {
  readonly name: string;
  readonly rules: object;
  readonly mutants: readonly (Mutant & { readonly rules?: object })[];
  readonly papers: string;
}

const INTRODUCTION =
  'These are the fields of `paperRules`. To see [why a rule is needed]' +
  '(../schedules.md#why-is-this-rule-needed), name one of its [mutants](names.md#mutants) in a ' +
  'scenario, or [replace it](../own-protocol.md#change-one-rule).';

const protocols: readonly Ruled[] = [
  {
    name: 'raft',
    rules: raft.paperRules,
    mutants: raftMutants,
    papers: "Sections are those of the extended Raft paper. D is Ongaro's dissertation.",
  },
  {
    name: 'multi-paxos',
    rules: multiPaxos.paperRules,
    mutants: multiPaxosMutants,
    papers: 'PMS is _Paxos Made Simple_, PML is _Paxos Made Live_, and FPaxos is _Flexible Paxos_.',
  },
  {
    name: 'pbft',
    rules: pbft.paperRules,
    mutants: pbftMutants,
    papers: 'Sections are those of Castro and Liskov, OSDI 1999.',
  },
];

const TABLE_OF_RULES = /^(?:export )?const \w+Rules = \{$[^]*?^\}/gm;
const COMMENTED_FIELD =
  /^ {2}\/\*\*((?:(?!\*\/)[^])*)\*\/\s+(\w+)(?::\s+)?(?:<.*?>)?(\([^)]*\))?/gm;

interface Declared {
  readonly comment: string;
  /** With their parentheses and types. Empty unless the table itself defines a function. */
  readonly parameters: string;
}

function declarationsOf(protocol: string): Map<string, Declared> {
  const folder = join(import.meta.dirname, '../../protocols', protocol);
  const fields = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('rules.ts') || path.endsWith('switches.ts'))
    .flatMap((path) => readFileSync(join(folder, path), 'utf8').match(TABLE_OF_RULES) ?? [])
    .flatMap((source) => [...source.matchAll(COMMENTED_FIELD)]);
  return new Map(
    fields.map(([, comment = '', rule = '', parameters = '']) => [
      rule,
      {
        comment: comment.replaceAll(/\s*\n +\* ?/g, ' ').trim(),
        parameters: parameters.replaceAll(/(?<=\()\s+|,\s+(?=\))/g, '').replaceAll(/\s+/g, ' '),
      },
    ]),
  );
}

function parameterNames(rule: unknown): string {
  if (typeof rule !== 'function') return '';
  const [list = ''] = /\([^)]*\)/.exec(String(rule)) ?? [];
  return list.replaceAll(/\s/g, '').replaceAll(',', ', ');
}

function section({ name, rules, mutants, papers }: Ruled): string {
  const declarations = declarationsOf(name);
  const rows = Object.entries(rules).map(([rule, value]: [string, unknown]) => {
    const declared = declarations.get(rule);
    if (declared === undefined) throw new Error(`the rule ${rule} of ${name} needs a comment`);
    const ids = mutants
      .filter((one) => !one.control && rule in (one.rules ?? {}))
      .map(({ id }) => id);
    return [
      quoted([rule + (declared.parameters || parameterNames(value))]),
      declared.comment,
      ids.length === 0 ? '' : quoted(ids),
    ];
  });
  const notes = `See also [its kinds of notes](notes.md#${name}).`;
  return `## ${name}\n\n${papers} ${notes}\n\n${table(['rule', 'meaning', 'mutants'], rows)}`;
}

export function protocolRules(): string {
  return [INTRODUCTION, ...protocols.map(section)].join('\n\n');
}
