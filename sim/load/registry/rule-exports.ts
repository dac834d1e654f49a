/** Finds the rules among a module's exports, and what else looks like a rule. */
import { isObject, runFact, type RunFact } from '../../engine/index.ts';
import type { AnyRules, RuleModule } from '../../rules/index.ts';
import { RULE_KINDS, type RuleKind } from '../../scenario/index.ts';
import type { Module } from './load-module.ts';
import { javaScriptOf, reloaderOf } from './source.ts';

/** The module that one key of a scenario names. */
export interface NamedModule {
  readonly kind: RuleKind;
  readonly name: string;
  readonly path: string;
  /** Or why it cannot be loaded. */
  readonly exported: Module | string;
}

/** Other keys of a scenario read these exports, and may name the same module. */
const OF_OTHER_KEYS = /^(?:default|module\.exports|describe|client|setup|protocol|entry)$/;

const isFunction = (value: unknown): boolean => typeof value === 'function';
const isKind = (name: string): name is RuleKind => RULE_KINDS.some((kind) => kind === name);
const hasFunctions = (value: unknown): boolean =>
  isObject(value) && Object.values(value).some(isFunction);

/** A module's rules: the export called `kind`, or else all exported functions. Or an error. */
export function rulesIn({ kind, name, exported }: NamedModule): AnyRules | string {
  if (typeof exported === 'string') return exported;
  // Several keys may name one module, whose function `sometimes` is then no `always` rule.
  const isOfKind = (title: string): boolean => title === kind || !isKind(title) || !exported[kind];
  const offered = isObject(exported[kind])
    ? Object.entries(exported[kind])
    : Object.entries(exported).filter(([title]) => isOfKind(title));
  const found = offered.filter(([, rule]) => isFunction(rule));
  if (found.length > 0) return Object.fromEntries(found) as AnyRules;
  const remedy = `write \`export const ${kind} = { 'a title': (nodes) => … }\``;
  return `the module ${name} exports no rule: ${whyNoRule(kind, exported)}; ${remedy}`;
}

function whyNoRule(kind: RuleKind, exported: Module): string {
  if (kind in exported) return `\`${kind}\` has no function`;
  if (isObject(exported['default'])) return 'an object is not read from the default export';
  const others = Object.keys(exported).filter((name) => hasFunctions(exported[name]));
  if (others.length === 0) return 'it exports no function';
  return `it exports \`${others.join('`, `')}\`, but the scenario names it under \`${kind}\``;
}

/** `all` are the modules of all keys of the scenario. */
export function ruleModuleOf(one: NamedModule, all: readonly NamedModule[]): RuleModule {
  const text = javaScriptOf(one.path);
  const reloaded = reloaderOf(one.path);
  const reload = (): AnyRules => {
    const rules = rulesIn({ ...one, exported: reloaded() ?? {} });
    return typeof rules === 'string' ? {} : rules;
  };
  const unchecked = uncheckedIn(one, all, text);
  return { name: one.name, text, reload, unchecked };
}

function uncheckedIn(one: NamedModule, all: readonly NamedModule[], text: string): RunFact[] {
  const { name: module, exported } = one;
  if (typeof exported === 'string') return [];
  // By their text, because a module that two keys name may be loaded twice.
  const checked = all.flatMap((named) =>
    Object.values(rulesIn(named)).map((rule) => ({ kind: named.kind, text: String(rule) })),
  );
  const isAlsoNode =
    ['protocol', 'entry'].some((name) => name in exported) || isFunction(exported['default']);
  return Object.entries(exported).flatMap(([kind, value]) => {
    const isHelper = text.split(/\W+/).filter((word) => word === kind).length !== 1;
    if (!isKind(kind) && (isHelper || isAlsoNode || OF_OTHER_KEYS.test(kind))) return [];
    const isGroup = isKind(kind) && isObject(value);
    return Object.entries(isObject(value) ? value : { [kind]: value }).flatMap(([title, rule]) => {
      const about = { module, title, kind };
      if (!isFunction(rule)) {
        return isKind(kind) ? [runFact('rule-unchecked', { ...about, cause: 'no-function' })] : [];
      }
      const uses = checked.filter((use) => use.text === String(rule));
      if (uses.some((use) => use.kind === kind || !isGroup)) return [];
      const cause = isKind(kind) ? 'key-missing' : 'other-export';
      return [runFact('rule-unchecked', { ...about, cause })];
    });
  });
}
