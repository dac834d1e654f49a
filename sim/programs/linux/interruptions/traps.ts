/** Gives the stepper the sites of a run; see native/traps.h. */
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { finish, mix } from '../../../engine/index.ts';
import { ALL_THREADS, EVERY_VISIT } from '../../machine/index.ts';
import { setWord } from '../abi.ts';
import { hostBytes } from '../files/host.ts';
import type { Kernel, Process } from '../kernel.ts';
import { sitesIn, type NoTraps, type Site } from './sites.ts';

/** These must agree with native/traps.h. */
const [MOST_TRAPS, TRAP_SIZE, NO_BASE] = [2048, 88, -1];
/** A large program gets a sample of about this many plain sites, and as many others. */
const SAMPLE = 800;
/** Their own code is not what the user tests. */
const INTERPRETERS = /^(?:python|pypy|ruby|java|perl|php|dotnet|beam\.smp)[\d.]*$/;

const known = new Map<string, { readonly changed: number; readonly sites: Site[] | NoTraps }>();

function sitesOf(path: string): Site[] | NoTraps {
  const changed = statSync(path, { throwIfNoEntry: false })?.ctimeMs;
  let entry = known.get(path);
  if (changed !== undefined && entry?.changed !== changed)
    known.set(path, (entry = { changed, sites: sitesIn(hostBytes(path)) }));
  return entry?.sites ?? [];
}

/** `index`: as the stepper reports it. */
export const siteAt = ({ image }: Process, index: number): Site =>
  known.get(image as string)?.sites[index] as Site;

export function isAllowed({ options }: Kernel, id: number): boolean {
  const setting = options.harsh?.interruptions;
  return setting === true || setting?.includes(id) === true;
}

export const isAlways = (kernel: Kernel, id: number): boolean =>
  kernel.options.harsh?.interruptions !== true && isAllowed(kernel, id + EVERY_VISIT);

export const stopsAllThreads = (kernel: Kernel): boolean =>
  kernel.options.harsh?.interruptions !== true && isAllowed(kernel, ALL_THREADS);

export function withoutTraps(kernel: Kernel, process: Process, why: NoTraps): void {
  process.hasTraps = false;
  kernel.pauses.untrapped = { file: basename(process.executable), why };
}

export function setTraps(kernel: Kernel, process: Process): void {
  const { image, imageBase, memory } = process;
  process.hasTraps = false;
  if (image === undefined || INTERPRETERS.test(basename(image))) return;
  const sites = sitesOf(image);
  if (typeof sites === 'string') return withoutTraps(kernel, process, sites);
  const plain = sites.filter(({ isPlain }) => isPlain).length;
  const isListed = kernel.options.harsh?.interruptions !== true;
  const table = Buffer.alloc(Math.min(sites.length, MOST_TRAPS) * TRAP_SIZE);
  let count = 0;
  for (const [index, { id, address, firstByte, isPlain, split }] of sites.entries()) {
    const seed = finish(mix(kernel.options.seed, id)) >>> 0;
    const always = Number(isAlways(kernel, id));
    const share = SAMPLE / (isPlain ? plain : sites.length - plain);
    if (isListed ? !isAllowed(kernel, id) && !always : seed > share * 0xffff_ffff) continue;
    const { base = null, offset = 0, size = 0 } = split ?? {};
    const operand = [base ?? NO_BASE, base === null ? imageBase + offset : offset, size];
    for (const [i, word] of [
      imageBase + address,
      firstByte,
      index,
      seed,
      always,
      ...operand,
    ].entries())
      setWord(table, count * TRAP_SIZE + 8 * i, word);
    if (++count === MOST_TRAPS) break;
  }
  memory.setTraps(table.subarray(0, count * TRAP_SIZE), count);
  process.hasTraps = true;
}
