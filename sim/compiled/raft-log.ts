/** The log of a Raft module, as it reports it with `observe_log` and `observe_entry`. */
import { Log } from '../../protocols/common/index.ts';
import type { Bytes } from './bytes.ts';
import type { NodeState } from './state.ts';

const EXAMPLE = 'for one entry: observe_log(0, 0, 1, 0), then observe_entry(1, term, bytes)';

export function observeLog(
  state: NodeState,
  [snapshotIndex, snapshotTerm]: readonly [number, number],
  lastIndex: number,
  commitIndex: number,
): void {
  if (lastIndex < snapshotIndex) {
    throw new Error(
      `observe_log: last_index ${lastIndex} is below snapshot_index ${snapshotIndex}; ${EXAMPLE}`,
    );
  }
  const log = (state.log ??= new Log());
  if (log.termAt(snapshotIndex) === snapshotTerm) log.compact(snapshotIndex);
  else log.reset(snapshotIndex, snapshotTerm);
  log.truncate(lastIndex);
  state.lastIndex = lastIndex;
  state.commitIndex = commitIndex;
}

/** An entry that differs from the known one also removes those after it, as in Raft. */
export function observeEntry(state: NodeState, index: number, term: number, bytes: Bytes): void {
  const { log, lastIndex = 0 } = state;
  if (log === undefined || index === 0 || index > Math.min(log.lastIndex + 1, lastIndex)) {
    const why = `entries count from 1, without gaps, up to the last_index of observe_log`;
    throw new Error(`observe_entry: index is ${index}, but ${why}; ${EXAMPLE}`);
  }
  const command = textOf(bytes);
  const known = log.at(index);
  if (index <= log.baseIndex || (known?.term === term && known.command === command)) return;
  log.truncate(index - 1);
  log.append({ term, command });
}

/** Called after each handler. Returns an error message, or null if the log is complete. */
export function missingEntries({ log, lastIndex }: NodeState): string | null {
  if (log === undefined || log.lastIndex === lastIndex) return null;
  const next = log.lastIndex + 1;
  return `observe_log: last_index is ${lastIndex}, but entry ${next} was not observed; ${EXAMPLE}`;
}

/** Readable, and different for different bytes. */
function textOf(bytes: Bytes): string | null {
  if (bytes === '') return null;
  if (/^[ -~]*$/.test(bytes) && !bytes.startsWith('0x')) return bytes;
  const hex = (byte: string) => byte.charCodeAt(0).toString(16).padStart(2, '0');
  return `0x${Array.from(bytes, hex).join('')}`;
}
