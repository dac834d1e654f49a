/** Moves a program to the real `node` when the simulated Node.js refuses what it needs. */
import type { Verdict } from '../../pipeline/index.ts';
import { PROBED } from '../../programs/cluster/index.ts';
import type { Project, Wanted } from './project.ts';

type Options = Readonly<Record<string, unknown>>;

/** Null if no further program needs it, or if this machine cannot run it. */
export function switchOf({ reasons }: Verdict, switched: readonly string[]) {
  if (process.platform !== 'linux' || process.arch !== 'x64') return null;
  const programs = reasons.flatMap(({ data }) => data['needsRealNode'] ?? []).map(String);
  const program = programs.find((one) => !switched.includes(one));
  if (program === undefined) return null;
  const need = 'an add-on, a thread or a process, or another part of Node.js that is not simulated';
  return {
    program,
    why: `${program} needs ${need}: it runs with runtime: 'node', which is slower`,
  };
}

/** A program on the real `node` shows its routes only when it is asked to. */
export function probed(options: { readonly programs?: Options }): Options {
  const all = Object.entries(options.programs ?? {}).map(([name, one]) => {
    const config = one as { runtime?: string; env?: object };
    const env = { ...config.env, [PROBED.variable]: '1' };
    return [name, config.runtime === 'node' ? { ...config, env } : config] as const;
  });
  return all.length === 0 ? options : { ...options, programs: Object.fromEntries(all) };
}

export function withRealNode(options: Options, project: Project, wanted: Wanted): Options {
  const { onRealNode = [] } = wanted;
  if (onRealNode.length === 0) return options;
  const programs = { ...(options['programs'] as Record<string, object> | undefined) };
  for (const one of onRealNode) {
    // The setup has the runtime of the first service.
    const name = one === 'setup' ? (project.apps[0]?.name ?? one) : one;
    programs[name] = { ...programs[name], runtime: 'node' };
  }
  return { ...options, programs };
}
