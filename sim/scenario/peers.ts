/** Which machines can do each other's work, when one of them is lost. */
import { programOf } from '../faults/index.ts';
import { hostNames } from './schema/programs.ts';

export interface Machine {
  readonly run?: unknown;
  readonly args?: readonly string[];
  readonly count?: number;
  readonly options?: Readonly<Record<string, unknown>>;
}

/**
 * The hosts of one service, `host` included: those of its program, of programs whose names differ
 * only in a number, and its primary and replicas. `isNamed`: the test has named the machines that
 * may be lost, so it expects any that runs the same command to take over.
 */
export function peersOf(
  host: string,
  programs: Readonly<Record<string, Machine>>,
  isNamed: boolean,
): string[] {
  const hosts = Object.entries(programs).flatMap(([name, one]) =>
    hostNames({ [name]: one }).map((id) => ({ ...one, id })),
  );
  const serviceOf = ({ id, options }: (typeof hosts)[number]) => {
    const primary = options?.['replica_of'];
    const name = typeof primary === 'string' && primary !== '' ? primary.replace(/:\d+$/, '') : id;
    return programOf(name).replace(/\d+$/, '');
  };
  const own = hosts.find(({ id }) => id === host);
  if (own === undefined) return [host];
  const isPeer = (other: typeof own) =>
    serviceOf(other) === serviceOf(own) ||
    (isNamed && other.run === own.run && String(other.args) === String(own.args));
  return hosts.filter(isPeer).map(({ id }) => id);
}
