/** Small programs and scenarios for the tests of `machine: linux`. */
import { writeFileSync } from 'node:fs';
import { behaviourNames } from '../../sim/scenario/index.ts';
import { temporaryFolder } from '../cli/harness.ts';

export const NET = `import { connect, createServer } from 'node:net';`;

/** The server throws unless each chunk is one message of this length. */
export function messages(length: number, send: string) {
  return {
    server: `${NET} createServer((socket) => socket.on('data', (chunk) => {
      if (chunk.length !== ${length}) throw new Error('not one message');
      socket.write('k');
    })).listen(80);`,
    client: `${NET} let n = 0;
      const send = () => { if (n++ < 20) { ${send} } };
      const socket = connect(80, 'server', send).on('data', send);`,
  };
}

export interface Case {
  readonly programs: Record<string, string>;
  readonly faults?: object[];
  /** The behaviours that the runs have. */
  readonly on: string[];
  readonly duration?: string;
}

export const smallSplit: Case = {
  programs: messages(7, `socket.write('{"a":1}')`),
  on: ['split_writes'],
};

/** Writes programs and scenarios into a folder of the calling test file. */
export function scenarioFiles() {
  const folder = temporaryFolder();
  let files = 0;

  function file(text: string, ending = 'mjs'): string {
    const path = `${folder}/${++files}.${ending}`;
    writeFileSync(path, text);
    return path;
  }

  function scenario({ programs, faults, on, duration = '3s' }: Case, more: object = {}): string {
    const runs = Object.entries(programs).map(([name, text]) => [name, { run: file(text) }]);
    const machine = Object.fromEntries(behaviourNames.map((name) => [name, on.includes(name)]));
    const all = { name: 'linux', programs: Object.fromEntries(runs), duration, faults };
    return file(JSON.stringify({ ...all, machine: { ...machine, ...more } }), 'yaml');
  }

  return { folder, file, scenario };
}
