/** Runs a command on a scenario with one module of rules. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Verdict } from '../../sim/pipeline/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

export const RAFT = { protocol: 'raft', cluster_config: { nodes: 3 }, workload: { clients: 0 } };
const RUN = ['run', '--no-trace', '--no-html'];

interface Answer {
  readonly code: number;
  readonly keys: readonly (string | undefined)[];
  /** The codes of the doubts about rules. */
  readonly doubts: readonly string[];
  /** The JSON, or the error. */
  readonly said: string;
}

export class Project {
  readonly folder = temporaryFolder();
  private files = 0;

  write(extension: string, text: string): string {
    const name = `./file-${++this.files}.${extension}`;
    writeFileSync(join(this.folder, name), text);
    return name;
  }

  /** The key of a scenario for a module with one rule. */
  rule(kind: string, code: string, before = ''): object {
    return { [kind]: this.write('mjs', `${before}\nexport const ${kind} = { rule: ${code} };`) };
  }

  scenario(keys: object): string {
    return join(
      this.folder,
      this.write('yaml', JSON.stringify({ seed: 1, duration: '1s', ...keys })),
    );
  }

  async ask(keys: object, command = RUN): Promise<Answer> {
    const { code, out, err } = await cli([...command, this.scenario(keys), '--json']);
    const { verdict } = JSON.parse(out || '{}') as { verdict?: Verdict };
    const { failures = [], reasons = [], warnings = [] } = verdict ?? {};
    const codes = [...reasons, ...warnings].map((one) => one.code);
    const doubts = [...new Set(codes)].filter((one) => /^(?:rule|value)-/.test(one));
    return { code, keys: failures.map(({ key }) => key), doubts, said: out + err };
  }
}
