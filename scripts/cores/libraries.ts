/** The published libraries that can be built as cores, and where they are looked for. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildCowsqlRaft } from './cowsql-raft.ts';
import { buildRaftRs } from './raft-rs.ts';
import { missingFor, root } from './toolchains.ts';

export const libraries = {
  'cowsql-raft': {
    repository: 'cowsql/raft',
    knownBy: 'include/raft.h.in',
    language: 'c',
    build: buildCowsqlRaft,
  },
  'raft-rs': {
    repository: 'tikv/raft-rs',
    knownBy: 'src/raw_node.rs',
    language: 'rust',
    build: buildRaftRs,
  },
} as const;

export type Library = keyof typeof libraries;

function usualCheckout(name: Library): string {
  return join(root, '../shared/corpora', libraries[name].repository.replace('/', '-'));
}

/** Why a library cannot be built here, and what to do about it. */
export function obstacles(name: Library, checkout = usualCheckout(name)): string[] {
  const { repository, knownBy, language } = libraries[name];
  const install = missingFor(language);
  const absent = `${checkout} is no checkout of ${repository}: npm run cores -- ${name}=FOLDER`;
  return [
    ...(existsSync(join(checkout, knownBy)) ? [] : [absent]),
    ...(install === null ? [] : [`${name} needs compilers: ${install}`]),
  ];
}

/** Returns the file, from the root of the repository. */
export function buildLibrary(name: Library, checkout = usualCheckout(name)): string {
  const work = join(root, 'out/cores', name);
  libraries[name].build(resolve(checkout), work, `${work}.wasm`);
  return `out/cores/${name}.wasm`;
}
