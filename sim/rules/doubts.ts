/** Turns what audits have counted into warnings. */
import { hasFact, recordsIn } from '../engine/index.ts';
import type { RuleDoubt, RuleMisuse, Tally } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import { nearest } from '../scenario/index.ts';
import { OUR_WORDS } from './words.ts';

const MISUSES: Readonly<Record<RuleMisuse, string>> = {
  'log-as-array': 'as an array; use `lastIndex` and `termAt(i)`, and count from 1',
  'object-as-number': 'as a number or a string, but it is an object; read one of its fields',
  'null-as-undefined': 'as if it could be undefined, but it is null while it is empty',
  'ballot-as-round': 'as a round, but the ballot 3.n2 is 30002; divide by 10000 and round down',
};
const ABOUT_CRASHES = /^(?:is)?(?:up|down|alive|crashed|running|status)$/i;
const ANSWERS_OTHERWISE = 'gives another answer if it is asked again';
const MOST_VALUES = 6;

/**
 * The doubts that no run has refuted. If a violation has ended the runs, `violated` has its ids:
 * the other rules have seen too little to be judged.
 */
export function doubtsIn(tally: Readonly<Tally>, violated?: readonly string[]): Reason[] {
  const isAsked = ({ rule }: { rule: string }): boolean => violated?.includes(rule) ?? true;
  const merged = new Map<string, RuleDoubt>();
  for (const doubt of recordsIn(tally, 'rule-doubt').filter(isAsked)) {
    const { rule, about, name, detail, known, isInCode } = doubt;
    // A journal of 0.11.0 may name others.
    if (about === 'use' && !(detail in MISUSES)) continue;
    if (hasFact(tally, 'rule-found', name + detail)) continue;
    if (about === 'field' && hasFact(tally, 'field-observed', shortName(name))) continue;
    // The error of a rule names a program that does not exist.
    const isProgram = !name.includes('.');
    if ((!violated || isProgram) && hasOwnCode(tally, name)) continue;
    if (violated && isInCode && meantBy(doubt) === null) continue;
    const key = `${rule} ${name}${detail}`;
    const other = merged.get(key);
    const surest = other === undefined || other.isGuess ? doubt : other;
    merged.set(key, { ...surest, known: `${other?.known ?? ''}\n${known}` });
  }
  const keepsState = (one: { rule: string; variable: string }): Reason =>
    reason('rule-keeps-state', { ...one, how: `changes the variable ${one.variable}` });
  return [
    ...[...merged.values()].map((one) => (one.isGuess ? asGuess(warningOf(one)) : warningOf(one))),
    ...recordsIn(tally, 'rule-variable').filter(isAsked).map(keepsState),
    ...recordsIn(tally, 'rule-variable-untried').filter(isAsked).map(keepsState).map(asGuess),
    ...recordsIn(tally, 'rule-memory')
      .filter(isAsked)
      .map((one) => reason('rule-keeps-state', { ...one, how: ANSWERS_OTHERWISE })),
    ...(violated ? [] : recordsIn(tally, 'rule-hint')).map(({ rule, hint }) =>
      reason('rule-may-be-wrong', { rule, doubt: `${rule}: ${hint}` }),
    ),
    ...(violated ? [] : uncheckedIn(tally)),
  ];
}

const asGuess = ({ data, message }: Reason): Reason =>
  reason('rule-may-be-wrong', { ...data, doubt: message });

/** What a rule of programs misses at the end of a run has a code such as `value-never-observed`. */
function hasOwnCode(tally: Readonly<Tally>, path: string): boolean {
  const name = path.replace('[]', '');
  const isMisread = hasFact(tally, 'field-misread', name);
  return isMisread || hasFact(tally, 'read', name);
}

/** `log.length` for a protocol's node, and `worker.holding` for a program's. */
function shortName(path: string): string {
  return path.replace(/^nodes\[\]\.|(?<=^[^.]*)\[\](?=\.)/, '');
}

const knownOf = ({ known }: RuleDoubt): string[] => [...new Set(known.split('\n'))].filter(Boolean);

function meantBy(doubt: RuleDoubt): string | null {
  const word = doubt.name.replace(/^.*\./, '');
  const known = knownOf(doubt);
  return known.find((name) => name === OUR_WORDS.get(word)) ?? nearest(word, known);
}

function warningOf(doubt: RuleDoubt): Reason {
  const { rule, about, detail } = doubt;
  const field = shortName(doubt.name);
  const known = knownOf(doubt);
  if (about === 'use') {
    const fields = known.length === 0 ? '' : `: ${known.join(', ')}`;
    return reason('rule-field-misused', {
      rule,
      field,
      how: MISUSES[detail as RuleMisuse] + fields,
    });
  }
  if (about !== 'field') {
    const values = known.slice(0, MOST_VALUES);
    const code = about === 'node' ? 'rule-node-unknown' : 'rule-value-unknown';
    return reason(code, { rule, field, value: detail, values });
  }
  const isType = /^an? /.test(known[0] ?? '');
  const owner = field.replace(/\.\w+$|\[\]$/, '');
  const real = `${isType ? `${owner} is` : 'the fields are'} ${known.join(', ')}`;
  const meant = meantBy(doubt);
  const advice = [
    ABOUT_CRASHES.test(field) && 'a rule gets no node that is down;',
    meant !== null && !ABOUT_CRASHES.test(field) && `did you mean ${meant}? Otherwise,`,
    known.length > 0 ? real : 'that object is empty',
  ];
  const remedy = advice.filter(Boolean).join(' ');
  return reason('rule-field-missing', { rule, field, fields: known, remedy });
}

function uncheckedIn(tally: Readonly<Tally>): Reason[] {
  return recordsIn(tally, 'rule-unchecked').map(({ module, title, kind, cause }) => {
    const remedy = {
      'key-missing': `set \`${kind}: ${module}\` in the scenario, or move it to another module`,
      'no-function': 'it must be a function',
      'other-export': 'move it into the export `always`, `eventually` or `sometimes`',
    }[cause];
    const warning = reason('rule-not-checked', { module, title, remedy });
    // Another export may be a helper.
    return cause === 'other-export' ? asGuess(warning) : warning;
  });
}
