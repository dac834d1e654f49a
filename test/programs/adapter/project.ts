/** A user's folder with the small database, in which tests write scenarios and adapters. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cli, temporaryFolder } from '../../cli/harness.ts';

interface Case {
  readonly kind?: string;
  /** The variables of the database. */
  readonly env?: object;
  readonly workload?: object;
  readonly [key: string]: unknown;
}

export class Project {
  readonly folder: string = temporaryFolder();
  private files = 0;

  constructor() {
    cpSync(join(import.meta.dirname, 'fixtures'), this.folder, { recursive: true });
    this.write('package.json', '{ "type": "module" }');
  }

  write(name: string, text: string): string {
    const path = join(this.folder, name);
    writeFileSync(path, text, { mode: 0o755 });
    return path;
  }

  /** Returns its name for a scenario. */
  adapter(text: string): string {
    const name = `./adapter${++this.files}.ts`;
    this.write(name, text);
    return name;
  }

  scenario({ kind = 'register', env = {}, workload, ...rest }: Case): string {
    const scenario = {
      programs: { db: { run: './db.ts', count: 2, env } },
      workload: { kind, adapter: `./${kind}.ts`, ...workload },
      duration: '2s',
      recovery_time: '5s',
      machine: 'mild',
      ...rest,
    };
    return this.write('case.yaml', JSON.stringify(scenario, null, 1));
  }

  /** One run with seed 1. */
  async run(given: Case): Promise<[code: number, text: string]> {
    const { code, out, err } = await cli([this.scenario(given), '--seed', '1', '--no-trace']);
    return [code, out + err];
  }
}
