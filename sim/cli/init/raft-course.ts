/** The files of `schism init --raft`: a skeleton of Raft, and the stages that grade it. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, extname } from 'node:path';
import { packageRoot } from '../../support/package/index.ts';
import { compilerText } from './texts.ts';

interface Language {
  /** The file that a student edits. */
  readonly edited: string;
  /** The folder of its own files in the course, and the command that builds `server` from them. */
  readonly compiled?: { readonly folder: string; readonly build: string };
}

export const languages: Readonly<Record<string, Language>> = {
  typescript: { edited: 'raft.ts' },
  go: { edited: 'raft.go', compiled: { folder: 'go/', build: 'go build -o server .' } },
};

export function courseFiles({ edited, compiled }: Language): Record<string, string> {
  const common = [...filesIn(''), ...filesIn('stages/'), ...filesIn('cases/')];
  const scripts = compiled && { build: compiled.build };
  const files = compiled
    ? [
        ...common
          .filter(([name]) => name !== 'raft.ts' && name !== 'server.ts')
          .map(([name, text]): File => [name, text.replace('run: ../server.ts', 'run: ../server')]),
        ...filesIn(compiled.folder).map(([name, text]): File => [basename(name), text]),
        ['.gitignore', '/server\n'] as File,
      ]
    : common;
  const worded = ([name, text]: File): File => [
    `raft/${name}`,
    name === 'README.md' ? text.replaceAll(/\b(raft|types)\.ts\b/g, `$1${extname(edited)}`) : text,
  ];
  return {
    ...Object.fromEntries(files.map(worded)),
    'raft/package.json': `${JSON.stringify({ private: true, type: 'module', scripts }, null, 2)}\n`,
    'raft/tsconfig.json': compilerText,
    'raft/out/.gitignore': '*\n',
  };
}

type File = readonly [name: string, text: string];

function filesIn(folder: string): File[] {
  const source = new URL(`test/examples/raft-course/${folder}`, packageRoot());
  return readdirSync(source, { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => [folder + name, readFileSync(new URL(name, source), 'utf8')]);
}
