/**
 * The functions and options of `fs` work as in plain Node, or report that they are not simulated.
 */
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../cli/harness.ts';
import { runPrograms } from '../run-programs.ts';
import { runCases } from './fs-cases.ts';
import { needsLinux } from '../../helpers/needs.ts';

const folder = temporaryFolder();
let real: ReturnType<typeof runCases> | undefined;

test.each([true, false])('results are those of Node, with async_delays: %s', async (delays) => {
  needsLinux();
  real ??= runCases(fs.realpathSync(folder));
  const file = fileURLToPath(new URL('./fs-cases.ts', import.meta.url));
  const one = `
    import { runCases } from ${JSON.stringify(file)};
    console.log(JSON.stringify(await runCases('/data')));`;
  const { said, violation } = await runPrograms({ one }, { machine: { async_delays: delays } });
  expect(violation).toBeNull();
  expect(JSON.parse(said[0]?.slice('one: '.length) ?? '')).toEqual(await real);
});

test('every function of Node exists, and only the documented ones are refused', async () => {
  const handle = await fs.promises.open(fileURLToPath(import.meta.url));
  await handle.close();
  const functionsOf = (owner: object, names = Object.keys(owner)) =>
    names.filter((name) => /^[a-z]/.test(name) && typeof Reflect.get(owner, name) === 'function');
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(handle));
  const documented = methods.filter((name) => name !== 'getAsyncId' && name !== 'constructor');
  const names = [functionsOf(fs), functionsOf(fs.promises), functionsOf(handle, documented)];
  const one = `
    import fs from 'node:fs';
    const owners = [fs, fs.promises, await fs.promises.open('one.ts')];
    for (const [i, names] of ${JSON.stringify(names)}.entries()) {
      for (const name of names) {
        try {
          if (i < 2) await owners[i][name]();
          else if (typeof owners[i][name] !== 'function') console.log(name, 'is missing');
        } catch (error) {
          if (error.code === undefined) console.log(error.message);
        }
      }
    }
    console.log('done');`;
  const { said } = await runPrograms({ one }, { skip: ['programs/nothing-refused'] });
  const refused =
    /^one: fs\.(?:promises\.)?(?:glob|mkdtempDisposable|mkstemp|openAsBlobSync)\w* is not/;
  expect(said.filter((line) => !refused.test(line))).toEqual(['one: done']);
});
