/** esbuild's synchronous calls take no plugins, so a caller that cannot wait uses a process. */
import { execFileSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

/** Calls an export of the module at `url` with each list of arguments. All values pass as JSON. */
export function buildInChild(url: string, name: string, calls: readonly unknown[][]): unknown[] {
  const script = `const { ${name}: build } = await import(${JSON.stringify(url)});
    const results = ${JSON.stringify(calls)}.map((given) => build(...given));
    console.log(JSON.stringify(await Promise.all(results)));`;
  const typeScript = url.endsWith('.ts')
    ? ['--import', pathToFileURL(createRequire(url).resolve('tsx')).href]
    : [];
  const printed = execFileSync(process.execPath, [...typeScript, '--input-type=module'], {
    input: script,
    encoding: 'utf8',
    maxBuffer: Infinity,
    env: { ...process.env, NODE_OPTIONS: '' },
  });
  return JSON.parse(printed) as unknown[];
}
