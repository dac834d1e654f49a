/**
 * Node's modules as they are on Linux on x64. The realm's `require` returns these, so neither
 * programs nor the code of `inside/` can see the host's system.
 */
import crypto from 'node:crypto';
import dns from 'node:dns';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import url from 'node:url';
import { DLOPEN, ERRNO, FILES, LOOKUP_HINTS, SIGNALS } from './constants.ts';

interface UrlOptions {
  readonly windows?: boolean | undefined;
}

/** Node's tables of constants have no prototype. */
function table(members: object): object {
  return Object.assign(Object.create(null) as object, members);
}

function linuxFs(): object {
  const constants = table(FILES);
  return {
    ...fs,
    // Only macOS has these.
    lchmod: undefined,
    lchmodSync: undefined,
    constants,
    promises: { ...fs.promises, constants },
  };
}

function linuxOs(): object {
  const constants = table({
    ...os.constants,
    dlopen: table(DLOPEN),
    errno: table(ERRNO),
    signals: Object.freeze(table(SIGNALS)),
  });
  return { ...os, constants, EOL: '\n', devNull: '/dev/null' };
}

function fileURLToPath(address: string | URL, options?: UrlOptions): string {
  return url.fileURLToPath(address, { windows: options?.windows ?? false });
}

function fileURLToPathBuffer(address: string | URL, options?: UrlOptions): Buffer {
  return url.fileURLToPathBuffer(address, { windows: options?.windows ?? false });
}

function pathToFileURL(file: string, options?: UrlOptions): URL {
  const address = url.pathToFileURL(file, { windows: options?.windows ?? false });
  // On Windows, Node doubles the slash of the root even with this option.
  if (address.pathname === '//') address.pathname = '/';
  return address;
}

function linuxUrl(): object {
  return {
    ...url,
    fileURLToPath,
    fileURLToPathBuffer,
    pathToFileURL,
    // Looked up late: `patches/values.ts` replaces them after the realm has loaded this module.
    parse: (...given: Parameters<typeof url.parse>) => url.parse(...given),
    urlToHttpOptions: (address: URL) => url.urlToHttpOptions(address),
  };
}

function linuxConstants(): object {
  const { priority } = os.constants;
  return Object.freeze({
    ...DLOPEN,
    ...ERRNO,
    ...priority,
    ...SIGNALS,
    ...FILES,
    ...crypto.constants,
  });
}

export function linuxModules(): ReadonlyMap<string, object> {
  return new Map([
    ['constants', linuxConstants()],
    ['dns', { ...dns, ...LOOKUP_HINTS }],
    ['fs', linuxFs()],
    ['os', linuxOs()],
    ['path', path.posix],
    ['url', linuxUrl()],
  ]);
}
