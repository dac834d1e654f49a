/** `--bin` and `--skip`. They edit the text before it is opened, so saved failures have them. */
import { resolve } from 'node:path';
import { Draft, isServer, programsIn, type Edit } from '../../scenario/index.ts';
import { UsageError } from '../terminal/index.ts';

export interface Overrides {
  readonly bin?: readonly string[];
  readonly skip?: readonly string[];
}

export function withOverrides(text: string, { bin = [], skip = [] }: Overrides): string {
  if (bin.length + skip.length === 0) return text;
  const draft = Draft.of(text);
  const [skipped, section] = [draft.at('skip') ?? [], programsIn(text)];
  const isBroken = section === null && draft.at('programs') !== undefined;
  // Opening the scenario reports its own mistakes, with their places.
  if (isBroken || !Array.isArray(skipped) || draft.source('').problems.length > 0) return text;
  const servers = Object.entries(section?.programs ?? {}).flatMap(([name, program]) =>
    isServer(program) ? [name] : [],
  );
  const edits = bin.map((given) => binEdit(given, servers));
  if (skip.length > 0) edits.push({ path: ['skip'], value: [...(skipped as unknown[]), ...skip] });
  return draft.with(edits).text;
}

function binEdit(given: string, servers: readonly string[]): Edit {
  if (servers.length === 0) throw new UsageError('--bin: `programs` has no real server');
  const only = servers.length === 1 ? servers[0] : undefined;
  const [, name = only, path = given] = /^([\w.-]+)=(.*)$/s.exec(given) ?? [];
  if (name === undefined || !servers.includes(name) || path === '') {
    const forms = servers.map((one) => `${one}=<path>`).join(' or ');
    throw new UsageError(`--bin: expected ${forms}, found "${given}"`);
  }
  const value = path.includes('/') ? resolve(path) : path;
  return { path: ['programs', name, 'options', 'bin'], value };
}
