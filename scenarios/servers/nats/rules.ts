/** The client judges each reply, and shows what it finds under the name of the rule. */
import type { KeyedRule } from 'schism/programs';
import { ALWAYS, EVENTUALLY, type Breaches } from './judge/findings.ts';

type Rules = Readonly<Record<string, KeyedRule>>;

const unbroken =
  (name: string): KeyedRule =>
  ({ app = [] }) =>
    (app[0]?.['breaches'] as Breaches | undefined)?.[name] ?? true;

const settled =
  (name: string): KeyedRule =>
  ({ app = [] }) => {
    const audit = app[0]?.['audit'] as Breaches | undefined;
    return audit ? (audit[name] ?? true) : 'the client has not finished its audit';
  };

export const always: Rules = Object.fromEntries(ALWAYS.map((name) => [name, unbroken(name)]));
export const eventually: Rules = Object.fromEntries(
  EVENTUALLY.map((name) => [name, settled(name)]),
);

/** Without this, servers that confirm nothing would pass. */
export const sometimes: Rules = {
  'a message is read back'({ app = [] }) {
    const mistake = app[0]?.['mistake'];
    if (typeof mistake === 'string') throw new Error(mistake);
    return app[0]?.['hasRead'] === true;
  },
};
