/** Turns the phases of a test into keys of its scenario. */
import { existsSync, readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { countsOf, FINAL_CHECK } from '../../engine/index.ts';
import { clientFile } from '../../programs/cluster/index.ts';
import { unjudgedRuns, type Tally } from '../../evidence/index.ts';
import { lateServersOf, withReady, type Subject } from '../../load/run/index.ts';
import { reason, type Reason } from '../../reasons/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import { writtenPath } from '../../support/io/index.ts';
import { ClientSource } from './client-source.ts';
import { invalidOptionsError, type CheckedOptions } from './read-options.ts';

interface PhaseKeys {
  readonly setup?: string;
  readonly client?: string;
  readonly clients?: number;
  readonly quiet?: string;
  readonly recovery_time?: string;
}

const QUIET_US = 5_000_000;

/** Paths are relative to `folder`. */
export async function phasesOf(options: CheckedOptions, folder: string): Promise<PhaseKeys> {
  const { setup, client, clients, recoveryTime, quiet = options.finally && QUIET_US } = options;
  return {
    ...(setup !== undefined && { setup }),
    ...(client !== undefined && { client: await clientPath(client, folder) }),
    ...(clients !== undefined && { clients }),
    ...(quiet !== undefined && { quiet: formatDuration(quiet) }),
    ...(recoveryTime !== undefined && { recovery_time: formatDuration(recoveryTime) }),
  };
}

async function clientPath(client: NonNullable<CheckedOptions['client']>, folder: string) {
  const source = client instanceof ClientSource ? client.text : String(client);
  const file =
    typeof client === 'string' ? resolve(folder, client) : await clientFile(source, folder);
  if (typeof file !== 'string')
    throw invalidOptionsError(file.map((problem) => `client: ${problem}`));
  if (!existsSync(file))
    throw invalidOptionsError([`client: there is no file ${relative('.', file)}`]);
  return writtenPath(folder, file);
}

/** A note that is always empty may be intended, but not if the client's source lacks its name. */
export function misspeltNotes({ client }: Scenario, tally: Readonly<Tally>): Reason[] {
  const checked = (tally.runs ?? 0) - (unjudgedRuns(tally)[FINAL_CHECK] ?? 0);
  const empty = Object.entries(countsOf(tally, 'unnoted')).filter(([, runs]) => runs === checked);
  const source = client === undefined || empty.length === 0 ? '' : readFileSync(client, 'utf8');
  return empty
    .filter(([name]) => !['"', "'", '`'].some((quote) => source.includes(quote + name + quote)))
    .map(([name]) => reason('note-never-made', { name }));
}

/**
 * For a test without phases: adds `ready` to the servers that would listen only after its last
 * fault. Returns null if there are none.
 */
export function withLateServers(options: CheckedOptions, subject: Subject): CheckedOptions | null {
  const late = lateServersOf(subject);
  if (late.size === 0) return null;
  const { written, programs } = options;
  return { ...options, written: withReady(written, late), programs: withReady(programs, late) };
}
