/** `npm run build:wasm [-- etcd own]`: compiles the WebAssembly modules of the repository. */
import { buildEtcd, missingForEtcd } from './etcd.ts';
import { buildOwn, missingFor, ownCores } from './toolchains.ts';

interface Recipe {
  /** What has to be installed first; null: nothing. */
  missing(): string | null;
  build(): void;
}

const recipes = new Map<string, Recipe>([
  ['etcd', { missing: missingForEtcd, build: buildEtcd }],
  [
    'own',
    {
      missing: () => missingFor('c'),
      build: () => ownCores.forEach((core) => buildOwn(core, `${core}.wasm`)),
    },
  ],
]);

const args = process.argv.slice(2);
const names = args.length > 0 ? args : ['etcd'];

const problems = names.flatMap((name) => {
  const recipe = recipes.get(name);
  if (recipe === undefined)
    return `there is no module "${name}": ${[...recipes.keys()].join(', ')}`;
  const missing = recipe.missing();
  return missing === null ? [] : `${name} cannot be built yet: ${missing}`;
});
if (problems.length > 0) {
  console.error(problems.join('\n'));
  process.exit(2);
}
try {
  for (const name of names) recipes.get(name)?.build();
} catch (error) {
  if (!(error instanceof Error && 'status' in error)) throw error;
  console.error(error.message);
  console.error(
    'The compiler has failed; scenarios/compiled/election/README.md names the tested versions.',
  );
  process.exit(2);
}
