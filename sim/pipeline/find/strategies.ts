/** The search strategies that users can select by name. */
import type { Subject } from '../../load/run/index.ts';
import { nearest, RETIRED_STRATEGIES } from '../../scenario/index.ts';
import {
  defaultPortfolio,
  only,
  strategies,
  strategiesIgnoringModel,
  type Portfolio,
} from '../../search/index.ts';
import { UsageError } from '../../support/io/index.ts';

export const DEFAULT_STRATEGY = defaultPortfolio.name;

/** Not a random strategy: `schism search` handles it separately. */
export const EXHAUSTIVE = 'exhaustive';

/** The names of the random strategies, the default first. */
export const randomStrategies: readonly string[] = [
  defaultPortfolio.name,
  ...strategies.map(({ name }) => name),
];

/** The strategies that respect a fault model. */
export const strategiesWithinModel = randomStrategies.filter((name) =>
  strategiesIgnoringModel.every((strategy) => strategy.name !== name),
);

/** `others` are further names that the calling command accepts, for the error message. */
export function portfolioNamed(name: string, others: readonly string[] = []): Portfolio {
  if (name === defaultPortfolio.name) return defaultPortfolio;
  const strategy = strategies.find((candidate) => candidate.name === name);
  if (strategy !== undefined) return only(strategy);
  if (name === EXHAUSTIVE) {
    throw new UsageError(`--strategy: ${EXHAUSTIVE} is for schism search only`);
  }
  const successor = RETIRED_STRATEGIES.get(name);
  if (successor !== undefined) {
    throw new UsageError(`--strategy: the strategy "${name}" no longer exists; write ${successor}`);
  }
  const names = [...randomStrategies, ...others];
  const near = nearest(name, names);
  const hint = near === null ? '' : `; did you mean ${near}?`;
  throw new UsageError(
    `--strategy: there is no strategy "${name}"${hint} (there are: ${names.join(', ')})`,
  );
}

/** Throws when the strategy would inject faults that the subject's fault model does not allow. */
export function checkStrategy({ scenario }: Subject, name: string, option = '--strategy'): void {
  const isUnlimited = strategiesIgnoringModel.some((strategy) => strategy.name === name);
  if (scenario.allowed_faults === undefined || !isUnlimited) return;
  throw new UsageError(
    `${option}: ${name} chooses its own faults and cannot follow a fault model; ` +
      'use timelines or aimed, or remove the fault model',
  );
}
