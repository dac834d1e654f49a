/** The commands that form a cluster run beside its servers, one at a time, when all listen. */
import type { Input, Outputs, Process } from '../../machine/index.ts';
import { notStarted } from '../refusal-text.ts';
import type { RunningServer } from './running.ts';

/** Replaced, never changed. */
export interface Forming {
  /** The index of the command that runs now, or next. */
  readonly step: number;
  readonly isBusy: boolean;
  readonly failures: number;
  /** Later attempts may fail only because the first has done half of the work. */
  readonly firstFailure?: string;
}

interface Host {
  readonly life: Process;
  forming?: Forming;
}

/** A server may listen before it serves. */
const MOST_ATTEMPTS = 10;
export const RETRY_US = 1_000_000;
const LAST_LINES = 8;

/** Skips the commands of other hosts. After the last command, the step is their number. */
export function formingFrom({ form = [] }: RunningServer, from: number): Forming {
  const step = form.findIndex((words, i) => i >= from && words.length > 0);
  return { step: step < 0 ? form.length : step, isBusy: false, failures: 0 };
}

export function commandOf({ forming }: Host, { form = [] }: RunningServer): Input | null {
  const [path, ...args] = form[forming?.step ?? form.length] ?? [];
  return path === undefined ? null : { kind: 'ask', name: path, given: args };
}

function listens({ life }: Host, { probes: [first] }: RunningServer): boolean {
  const sockets = [...life.servers().keys()];
  return sockets.some((key) => first === undefined || key.endsWith(` ${first.port}`));
}

/** Whether this host of a cluster lets the next command begin. */
export function awaitsTurn(host: Host, server: RunningServer): boolean {
  return host.forming?.isBusy === false && listens(host, server);
}

export function endCommand(
  host: Host,
  server: RunningServer,
  { code, lines }: NonNullable<Outputs['commandEnd']>,
): void {
  const { step, failures, firstFailure } = host.forming as Forming;
  if (code === 0) {
    host.forming = formingFrom(server, step + 1);
    return;
  }
  const failure = firstFailure ?? [`code ${code}`, ...lines.slice(-LAST_LINES)].join('\n  ');
  host.forming = { step, isBusy: false, failures: failures + 1, firstFailure: failure };
  if (failures + 1 < MOST_ATTEMPTS) return;
  const message =
    `the cluster does not form: "${server.form?.[step]?.join(' ')}" failed ${MOST_ATTEMPTS} ` +
    `times on ${server.node.host}. It first exited with ${failure}`;
  throw notStarted(message, [host]);
}

/** Why a host is still forming its cluster; null if it is not. */
export function formingText(host: Host, server: RunningServer): string | null {
  if (host.forming === undefined) return null;
  const { isBusy, step } = host.forming;
  if (isBusy) return `"${server.form?.[step]?.join(' ')}" has not ended`;
  if (listens(host, server)) return 'it waits for the other hosts, to form the cluster';
  return 'it does not listen on the port of its first probe, so the cluster is not formed';
}
