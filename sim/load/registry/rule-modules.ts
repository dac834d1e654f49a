/** Loads the modules of a scenario's rules. */
import { resolve } from 'node:path';
import { isEventuallyRule, type AnyProtocol, type Invariant } from '../../engine/index.ts';
import { nodeRules } from '../../rules/index.ts';
import { ruleModulesOf, type Catalogue, type Draft, type RuleKind } from '../../scenario/index.ts';
import { takeLimitedSteps } from './calls.ts';
import { guardedInvariants } from './guard-invariants.ts';
import { loadModule, requireModule } from './load-module.ts';
import { ruleModuleOf, rulesIn, type NamedModule } from './rule-exports.ts';
import { limitCalls } from './time-limit.ts';

export async function loadRuleModules(
  keys: readonly { readonly kind: RuleKind; readonly module: string | undefined }[],
  folder: string,
): Promise<NamedModule[]> {
  const loaded: NamedModule[] = [];
  for (const { kind, module: name } of keys) {
    if (name === undefined) continue;
    const path = resolve(folder, name);
    loaded.push({ kind, name, path, exported: await loadModule(name, path) });
  }
  return loaded;
}

/** Adds the rules of a protocol or class. Their paths are relative to `folder`. */
export async function withNodeRules(
  catalogue: Catalogue,
  draft: Draft,
  folder: string,
): Promise<Catalogue> {
  const all = await loadRuleModules(ruleModulesOf(draft), folder);
  if (all.length > 0) limitCalls();
  return all.reduce((known, one) => withRules(known, one, all), catalogue);
}

/** The same for a property, which is synchronous. Paths are relative to the working directory. */
export function withNodeRulesNow(catalogue: Catalogue, draft: Draft): Catalogue {
  const all = ruleModulesOf(draft).map(({ kind, module: name }): NamedModule => {
    const path = resolve(name);
    return { kind, name, path, exported: requireModule(name, path) };
  });
  if (all.length > 0) limitCalls();
  return all.reduce((known, one) => withRules(known, one, all), catalogue);
}

/** Every protocol gets the rules, because the advisor may not have chosen one yet. */
function withRules(
  catalogue: Catalogue,
  named: NamedModule,
  all: readonly NamedModule[],
): Catalogue {
  const { kind } = named;
  const rules = rulesIn(named);
  if (typeof rules === 'string') {
    return { ...catalogue, failures: new Map([...(catalogue.failures ?? []), [kind, rules]]) };
  }
  const module = ruleModuleOf(named, all);
  const protocols = [...catalogue.protocols].map(([name, entry]) => {
    const own = entry.invariants.filter(({ id }) => !isEventuallyRule(id));
    const added = guardedInvariants(module.name, nodeRules(kind, rules, module, own));
    // A scenario may be opened again with the catalogue that it has got.
    const isOther = ({ id }: Invariant): boolean => !added.some((one) => one.id === id);
    const invariants = [...entry.invariants.filter(isOther), ...added];
    const create: typeof entry.create = (mutants) => withLimitedSteps(entry.create(mutants));
    return [name, { ...entry, create, invariants }] as const;
  });
  return { ...catalogue, protocols: new Map(protocols) };
}

function withLimitedSteps(protocol: AnyProtocol): AnyProtocol {
  if (protocol.takeSteps !== undefined) return protocol;
  return Object.assign({}, protocol, { takeSteps: takeLimitedSteps });
}
