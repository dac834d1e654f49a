/** Writes a user's module and its scenario, and runs a command on them. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cli, temporaryFolder, type Result } from '../cli/harness.ts';

export interface Outcome {
  readonly code: number;
  readonly text: string;
  readonly trace: string;
}

interface Project {
  readonly folder: string;
  readonly run: (source: string, fields?: object, flags?: string[]) => Promise<Outcome>;
  readonly search: (source: string, fields?: object, flags?: string[]) => Promise<Outcome>;
}

export function classProject(
  runCommand: (args: string[]) => Result | Promise<Result> = cli,
): Project {
  const folder = temporaryFolder();
  let written = 0;
  async function command(words: string[], source: string, fields: object): Promise<Outcome> {
    const protocol = `./node${++written}.js`;
    const path = join(folder, protocol);
    const scenario = { protocol, cluster_config: { nodes: 3 }, seed: 1, duration: '2s', ...fields };
    writeFileSync(path, source);
    writeFileSync(`${path}.yaml`, JSON.stringify(scenario));
    const trace = `${path}-found.msgpack`;
    const { code, out, err } = await runCommand([...words, `${path}.yaml`, '--out', trace]);
    return { code, text: out + err, trace };
  }
  return {
    folder,
    run: (source, fields = {}, flags = []) =>
      command(['run', '--no-html', ...flags], source, fields),
    search: (source, fields = {}, flags = ['-n24']) =>
      command(['search', '-j1', ...flags], source, fields),
  };
}

/** A module whose `body` is on line 3. Its nodes agree on all that they push to `decisions`. */
export function moduleWith(body: string, members = '', imports = ''): string {
  return `${imports} import assert from 'node:assert/strict';
    export default async (host) => { const decisions = [];
      ${body}
      return { receive() {}, observe: () => ({ decisions }), ${members} };
    };`;
}
