/** A real server in a run: its one-time initialisation, its log and its exits. */
import { ModuleError, type World } from '../../../engine/index.ts';
import {
  disks,
  syncAll,
  withLayout,
  type Disk,
  type End,
  type Process,
} from '../../machine/index.ts';
import type { Probe, Server, ServerNode } from '../../stand-ins/index.ts';
import { notStarted } from '../refusal-text.ts';

export interface RunningServer {
  /** Its name and version. */
  readonly title: string;
  readonly definition: Server<unknown>;
  readonly node: ServerNode<unknown>;
  readonly probes: readonly Probe[];
  /** The `ready` of its program decides in place of `probes`, as for any other program. */
  readonly isReadyAsProgram?: boolean;
  /** Set if its cluster has such commands, with their paths. Those of other hosts are empty. */
  readonly form?: readonly (readonly string[])[];
  readonly warmUpMs?: number;
  readonly isUnderTest: boolean;
}

export interface ServerLog {
  /** The last lines that a real server has printed. */
  lastLines?: readonly string[];
  /** A server that refuses an argument says so first, and then prints its usage. */
  firstLine?: string | undefined;
}

const [LAST_LINES, LONGEST_LINE] = [8, 400];
/** It lies on the disk, so that a machine that loses its disk is initialised again. */
const MARK = '.initialised';

export const isInitialised = (disk: Disk): boolean =>
  Boolean(disks.entryOf(disks.inodeOf(disk, disks.ROOT), MARK)?.inode);

export function asInitialised(given: Disk): Disk {
  if (isInitialised(given)) return given;
  const disk = withLayout(given, [{ path: `/${MARK}` }]);
  syncAll(disk);
  return disk;
}

/** The probes that decide when a server is ready, or null if its program's `ready` does. */
export function probesOf(server: RunningServer | undefined): readonly Probe[] | null {
  return server === undefined || server.isReadyAsProgram === true ? null : server.probes;
}

/** Keeps the last lines, and returns what stories show of each line, or null. */
export function readLog(
  state: ServerLog,
  server: RunningServer,
  lines: readonly string[],
): readonly (string | null)[] {
  if (lines.length === 0) return lines;
  state.firstLine ??= lines.find((line) => line.trim() !== '')?.slice(0, LONGEST_LINE);
  const last = lines.filter((line) => line.trim() !== '').slice(-LAST_LINES);
  const kept = [...(state.lastLines ?? []), ...last.map((line) => line.slice(0, LONGEST_LINE))];
  state.lastLines = kept.slice(-LAST_LINES);
  const { definition, node } = server;
  if (definition.logLine === undefined) return lines;
  try {
    return lines.map((line) => definition.logLine?.(line) ?? null);
  } catch (error) {
    throw new ModuleError(node.host, 'logLine', error);
  }
}

/** Its exit and its last lines. */
export function logText({ lastLines = [] }: ServerLog, end: End | null): string {
  const how = end === null ? '' : `: it ${end.summary ?? `exited with code ${end.code}`}`;
  return [lastLines.length === 0 ? how : `${how}. It last printed:`, ...lastLines].join('\n  ');
}

/** A process sees a failpoint's error before the event of that fault, so both are looked at. */
export const hasHadFault = ({ lastFault, nodes }: World): boolean =>
  lastFault !== null ||
  nodes.some(({ disk }) => disk.failpoints.some(({ point }) => point.left === 0));

export function failedStart(
  state: ServerLog & { readonly life: Process },
  { node, title }: RunningServer,
  end: End,
): Error {
  const { firstLine, lastLines = [] } = state;
  const first =
    firstLine && !lastLines.includes(firstLine) ? `\nIt first printed: ${firstLine}` : '';
  const how = logText(state, state.life.lastTick.crash ?? end);
  const message = `${node.host}, ${title}, does not start${how}${first}`;
  return notStarted(message, [state]);
}
