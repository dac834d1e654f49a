/** The start-up phase of a node: waiting for others, starting, or ready. */
import { CLIENT, supervisorOf, type ProgramConfig } from '../../../scenario/index.ts';
import { Operations, type StoredDisk, type Outputs, type End } from '../../machine/index.ts';
import type { Report } from '../../machine/index.ts';
import type { StartOptions } from '../../node/index.ts';
import type { Forming } from '../servers/form.ts';
import type { LocalState } from '../servers/local.ts';
import { probesOf, type RunningServer, type ServerLog } from '../servers/running.ts';

export interface Role {
  /** `listens`: the default. A client starts when all others are ready. */
  readonly ready: NonNullable<ProgramConfig['ready']> | 'listens' | 'client';
  after: readonly string[];
  /** A server with probes is ready when they have passed, whatever `ready` says. */
  readonly server?: RunningServer;
  /** Set if its supervisor excuses only a failed start: how long the start of a worker lasts. */
  readonly minUptimeUs?: number;
  /** Set once, when the setup has run. */
  prepared?: Prepared | undefined;
}

/** What the setup has left for one node. */
export interface Prepared {
  /** How long the setup took. */
  readonly setupMs: number;
  readonly disk?: StoredDisk;
  /** Replace the spec's own arguments. */
  readonly args?: readonly string[];
  /** It is a job that has run in the setup, and does not run again. */
  readonly isDone?: boolean;
}

/** These fields are absent in a scenario without phases, so its traces stay the same. */
export interface PhaseState extends LocalState, ServerLog {
  phase?: 'waiting' | 'starting' | 'ready';
  /** Set until the commands that form its cluster have ended. */
  forming?: Forming;
  readonly reports?: Operations<Report>;
  /** The last line that it printed while it was starting. */
  lastLine?: string;
  readonly setupMs?: number;
}

export const MIN_UPTIME_US = 1_000_000;

export function roleOf(config: ProgramConfig): Role {
  const { run, ready, after = [] } = config;
  const { only, min_uptime: minUptimeUs = MIN_UPTIME_US } = supervisorOf(config);
  return {
    ready: run === CLIENT ? 'client' : (ready ?? 'listens'),
    after,
    ...(only === 'start' && { minUptimeUs }),
  };
}

/** A machine that restarts after a fault waits for no other, as under Docker. */
export function firstPhase(
  role: Role | undefined,
  { incarnation, isStarting }: { incarnation?: number; isStarting?: boolean },
): PhaseState & { readonly ended?: End } {
  if (role === undefined) return {};
  const waits = incarnation === 0 && (role.ready === 'client' || role.after.length > 0);
  const { setupMs, isDone = false } = role.prepared ?? {};
  const isFirstStart = incarnation === 0 || isStarting === true;
  const phase = isFirstStart && !isDone ? (waits ? 'waiting' : 'starting') : 'ready';
  return {
    phase,
    reports: new Operations<Report>(),
    ...(setupMs !== undefined && { setupMs }),
    ...(isDone && { ended: { code: 0, isDone } }),
  };
}

export function readyPortOf(role: Role | undefined): Pick<StartOptions, 'readyPort'> {
  if (probesOf(role?.server)) return {};
  if (role?.ready === 'listens') return { readyPort: 0 };
  return typeof role?.ready === 'object' && 'port' in role.ready
    ? { readyPort: role.ready.port }
    : {};
}

export function healthUrlOf(role: Role | undefined): string | null {
  return typeof role?.ready === 'object' && 'url' in role.ready ? role.ready.url : null;
}

export function advancePhase(state: PhaseState, outputs: Outputs): void {
  const { reports, said } = outputs;
  for (const report of reports) state.reports?.add(report);
  if (state.phase !== 'starting') return;
  const line = said.at(-1);
  if (line !== undefined) state.lastLine = line.slice(0, 300);
  if (showsReadiness(outputs)) state.phase = 'ready';
}

/** Whether the process listens, has passed its health check, or has made a call as a client. */
export function showsReadiness({ reports, isListening }: Outputs): boolean {
  return isListening || reports.some(([kind, text]) => kind === 'call' || text === 'passed');
}
