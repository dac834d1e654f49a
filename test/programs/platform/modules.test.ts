/** Programs see Linux on x64, whatever the host is. */
import dns from 'node:dns';
import fs from 'node:fs';
import os from 'node:os';
import { getSystemErrorName } from 'node:util';
import { expect, test } from 'vitest';
import * as linux from '../../../sim/programs/node/platform/constants.ts';
import { slow } from '../../helpers/slow.ts';
import { runPrograms } from '../run-programs.ts';

test('the constants are those of the real Node', ({ skip }) => {
  skip(process.platform !== 'linux' || process.arch !== 'x64', 'it needs Linux on x64');
  expect(fs.constants).toEqual(linux.FILES);
  const { DLOPEN: dlopen, ERRNO: errno, SIGNALS: signals } = linux;
  expect(os.constants).toMatchObject({ dlopen, errno, signals });
  expect(dns).toMatchObject(linux.LOOKUP_HINTS);
  const names = Object.values(linux.FURTHER_ERRNO).map((number) => getSystemErrorName(-number));
  expect(names).toEqual(Object.keys(linux.FURTHER_ERRNO));
});

slow('a program gets the values of Linux', async () => {
  const { said } = await runPrograms({
    a: `const { join } = require('path');
      const { fileURLToPath, pathToFileURL } = require('url');
      const zlib = require('zlib');
      console.log(join('a', 'b'), fileURLToPath('file:///a/b'), pathToFileURL('/').href);
      console.log(require('util').getSystemErrorName(-111), require('constants').SIGUSR2);
      console.log(require('fs').existsSync('/app/a.ts'), require('fs').existsSync('/app/A.ts'));
      console.log(require('punycode').toASCII('bücher'));
      const bytes = require('crypto').randomBytes(1000);
      zlib.gzip(bytes, { chunkSize: 64 }, (_, packed) =>
        console.log(packed[9], zlib.gunzipSync(packed).equals(bytes)));`,
  });
  expect(said).toEqual([
    'a: a/b /a/b file:///',
    'a: ECONNREFUSED 12',
    'a: true false',
    'a: xn--bcher-kva',
    'a: 3 true',
  ]);
});
