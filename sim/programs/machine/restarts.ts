/** `new_pids` and `new_ports`: the numbers that a kernel gives to a process after a restart. */
import type { Harsh, Occasion } from './harsh.ts';

interface Process {
  readonly harsh: Harsh;
  readonly startOptions: { readonly incarnation?: number; readonly isStandIn?: boolean };
}

/** Linux keeps the pids below 300 for its first processes, and has none from 2^22 on. */
const PIDS = { lowest: 300, end: 4_194_304 };
/** The ephemeral ports of Linux below those that the runtimes hand out in order. */
const PORTS = { lowest: 32_768, end: 40_000 };

function occasionOf(process: Process, behaviour: 'new_pids' | 'new_ports'): Occasion | null {
  const { incarnation = 0, isStandIn = false } = process.startOptions;
  return incarnation === 0 || isStandIn ? null : process.harsh.occasion(behaviour);
}

/** Null if the process has the same pid as the first one of its host. */
export function drawNewPid(process: Process): number | null {
  const occasion = occasionOf(process, 'new_pids');
  if (occasion === null) return null;
  const pid = PIDS.lowest + occasion.draw(PIDS.end - PIDS.lowest);
  occasion.report(`the restarted process has another pid, ${pid}`);
  return pid;
}

/** The port of a socket that binds port 0. Null if it gets the next one in order. */
export function drawNewPort(process: Process, isTaken: (port: number) => boolean): number | null {
  const occasion = occasionOf(process, 'new_ports');
  if (occasion === null) return null;
  const port = PORTS.lowest + occasion.draw(PORTS.end - PORTS.lowest);
  if (isTaken(port)) return null;
  occasion.report(`the restarted process gets another free port, ${port}`);
  return port;
}
