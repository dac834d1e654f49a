/** Derives the protocol and the number of nodes for a scenario with programs. */
import { z } from 'zod';
import { withAdapter } from './adapter.ts';
import { adapterWorkload } from './schema/adapter.ts';
import { coerceSpelling } from './check/coerce.ts';
import { withMaelstrom } from './maelstrom.ts';
import { maelstromConfig } from './schema/maelstrom.ts';
import { withClients } from './phases.ts';
import {
  clientModule,
  hostNames,
  programs as schema,
  rulesModule,
  serviceChecks,
} from './schema/programs.ts';
import { composeConfig, setupCommand, type ComposeConfig } from './schema/programs.ts';
import type { Problem } from './check/problems.ts';
import { checkedLevel } from './schema/cluster.ts';
import { readSource, type Source } from './check/source.ts';

/** The protocol that runs programs, as the catalogue names it. */
export const PROGRAMS = 'programs';

type Data = Record<string, unknown>;

/** Adds the keys that follow from `programs`. Other data is returned unchanged. */
export function withPrograms(written: unknown): unknown {
  if (typeof written !== 'object' || written === null || Array.isArray(written)) return written;
  const data = withMaelstrom(written as Data);
  const { program, ...rest } = data;
  const isShort = typeof program === 'string' && data['programs'] === undefined;
  const long: Data = isShort ? { programs: { program: { run: program } }, ...rest } : data;
  if (long['programs'] === undefined) return data;
  coerceSpelling(section, long);
  const whole = withAdapter(long);
  const programs = withClients(whole['programs'], whole);
  const known = schema.safeParse(programs);
  const nodes = known.success ? hostNames(known.data).length : 1;
  const { cluster_config: cluster = {} } = whole;
  const isMapping = typeof cluster === 'object' && cluster !== null;
  return {
    protocol: PROGRAMS,
    ...whole,
    programs,
    cluster_config: isMapping ? { nodes, ...cluster } : cluster,
  };
}

const section = z.object({
  name: z.string().optional().catch(undefined),
  programs: schema,
  compose: composeConfig.optional().catch(undefined),
  maelstrom: maelstromConfig.optional().catch(undefined),
  adapter_workload: adapterWorkload.optional().catch(undefined),
  // A mistake in these is reported at its own line, and must not hide the programs.
  always: rulesModule.optional().catch(undefined),
  eventually: rulesModule.optional().catch(undefined),
  sometimes: rulesModule.optional().catch(undefined),
  describe: rulesModule.optional().catch(undefined),
  client: clientModule.optional().catch(undefined),
  checks: serviceChecks.catch([]),
  setup: setupCommand.optional().catch(undefined),
  quiet: z.unknown().optional(),
  invariants: z.array(z.string()).catch([]),
  consistency_requirement: checkedLevel.catch('linearizable'),
});
/** The sections of a scenario that concern programs. */
export type ProgramsSection = z.output<typeof section>;

/** Returns the programs in a text, or null if there are none or they are invalid. */
export function programsIn(text: string): ProgramsSection | null {
  // This runs several times for every scenario, so avoid parsing where possible.
  return /program|maelstrom|\\/.test(text) ? programsOf(readSource(text, '')) : null;
}

export function programsOf({ data }: Source): ProgramsSection | null {
  return section.safeParse(withPrograms(data)).data ?? null;
}

interface ComposeSection {
  readonly compose: ComposeConfig;
  /** The programs as written, not yet validated. */
  readonly programs: Data;
  /** A problem at the key `compose`. */
  readonly problem: (message: string) => Problem;
}

/** Null if the text names no Compose file, or has a mistake that loading will report. */
export function composeIn(text: string, file: string): ComposeSection | null {
  if (!text.includes('compose')) return null;
  const source = readSource(text, file);
  const programs = z.record(z.string(), z.unknown()).default({});
  const { data } = z.object({ compose: composeConfig, programs }).safeParse(source.data);
  if (data === undefined || source.problems.length > 0) return null;
  return {
    ...data,
    problem: (message) => source.locate({ path: ['compose'], at: 'key', message }),
  };
}
