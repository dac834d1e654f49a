/**
 * Runs with neighbouring seeds start their Linux processes alike, so that they can continue from
 * one snapshot. A snapshot holds the programs' own random generators, so the groups are small.
 */
import { mixString } from '../../../engine/index.ts';
import type { Executable } from '../../machine/index.ts';
import type { Role } from './state.ts';

export interface NodeSpec {
  readonly program: string;
  readonly versions: readonly Executable[];
  readonly role?: Role;
}

/** How many runs share the first step of a process, and how many share a whole start-up. */
const [RUNS_PER_STEP, RUNS_PER_STARTUP] = [8, 64];

export const TRIAL_SEED = 'start-up';

/** A search counts its runs in the seed, as in `7/run 12`, and a campaign also its batches. */
export function startSeedOf(runSeed: string, hasPhases: boolean): number {
  if (runSeed === TRIAL_SEED) return 0;
  const size = hasPhases ? RUNS_PER_STARTUP : RUNS_PER_STEP;
  const group = runSeed
    .replaceAll(/\d{1,15}/g, (digits) => String(Math.floor(Number(digits) / size)))
    .replace(/\/(?:run )?0$/, '');
  return /^\d{1,15}$/.test(group) ? Number(group) : mixString(1, group);
}

/** Whether it is a stand-in or a server: it starts before the others, and serves the setup. */
export const isService = ({ versions, role }: NodeSpec): boolean =>
  versions[0]?.isStandIn === true || role?.server !== undefined;

/** The user's programs differ in every run, so they start when the real servers are ready. */
export function awaitServers(specs: readonly NodeSpec[]): void {
  const servers = specs.filter(({ role }) => role?.server !== undefined);
  const awaitsOthers = (name: string): boolean =>
    specs.some(
      (one) => one.program === name && (!isService(one) || one.role?.after.some(awaitsOthers)),
    );
  const first = servers.map(({ program }) => program).filter((name) => !awaitsOthers(name));
  for (const spec of specs) {
    const role = spec.role as Role;
    if (isService(spec) || role.ready === 'client') continue;
    role.after = [...new Set([...role.after, ...first])];
  }
}
