/** The files of `schism init --raft`: a skeleton of Raft, and the stages that grade it. */
import { readdirSync, readFileSync } from 'node:fs';
import { packageRoot } from '../../package/index.ts';
import { compilerText } from './texts.ts';

export function courseFiles(): Record<string, string> {
  const source = new URL('test/examples/raft-course/', packageRoot());
  const stages = readdirSync(new URL('stages', source)).map((name) => `stages/${name}`);
  const names = [...readdirSync(source).filter((name) => /\.\w+$/.test(name)), ...stages];
  const files = names.map((name) => [`raft/${name}`, readFileSync(new URL(name, source), 'utf8')]);
  return {
    ...(Object.fromEntries(files) as Record<string, string>),
    'raft/package.json': '{ "private": true, "type": "module" }\n',
    'raft/tsconfig.json': compilerText,
    'raft/out/.gitignore': '*\n',
  };
}
