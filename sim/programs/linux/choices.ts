/** What Linux leaves open. Each choice is a behaviour of the machine, which a shrink can remove. */
import { finish, mix, mixString } from '../../engine/index.ts';
import type { Harsh } from '../machine/index.ts';
import { PAGE, SECOND } from './abi.ts';
import type { Kernel } from './kernel.ts';
import { networkOf } from './net/network.ts';

/** In seconds. */
const [LONGEST_UPTIME, SHORTEST_BOOT, LONGEST_BOOT] = [10 * 86_400, 5, 60];

/** A real server is not under test, and keeps the kind choices. */
export const occasionOf = (kernel: Kernel, behaviour: Parameters<Harsh['occasion']>[0]) =>
  kernel.options.isStandIn ? null : networkOf(kernel).harsh.occasion(behaviour);

/** A number that all processes of this machine get for this text. */
const machineHash = ({ options: { machineSeed = 0, id } }: Kernel, text: string) =>
  finish(mixString(mixString(mix(1, machineSeed), id), text)) >>> 0;

export const uptimeOf = ({ now, clockShift }: Kernel): number => now + clockShift * SECOND;

/** A kill keeps the monotonic clock, and a power cut starts it again. */
export function drawUptime(kernel: Kernel): void {
  // Maelstrom runs all nodes on one machine.
  const occasion = kernel.options.isPiped === true ? null : occasionOf(kernel, 'boot_clocks');
  if (occasion === null) return;
  const { lostPowerAt } = kernel.disk;
  const drawn = machineHash(kernel, `boot ${lostPowerAt}`);
  const boot = SHORTEST_BOOT + (drawn % (LONGEST_BOOT - SHORTEST_BOOT));
  kernel.clockShift =
    lostPowerAt === undefined
      ? drawn % LONGEST_UPTIME
      : boot - Math.floor(kernel.bootTime / SECOND + lostPowerAt / 1000);
  occasion.report(
    `its monotonic clock shows ${Math.floor(uptimeOf(kernel) / SECOND)} s at its start`,
  );
}

/** As in ext4, the order is that of a hash with a seed of the file system, so it is stable. */
export function inFolderOrder(kernel: Kernel, path: string, sorted: string[]): string[] {
  const { isUnsorted } = kernel;
  const names = sorted
    .map((name) => ({ name, hash: machineHash(kernel, name) }))
    .toSorted((a, b) => a.hash - b.hash)
    .map(({ name }) => name);
  const at = names.findIndex((name, i) => name !== sorted[i]);
  if (at >= 0 && !isUnsorted.has(path)) {
    const occasion = occasionOf(kernel, 'folder_order');
    occasion?.report(`the folder ${path} lists ${names[at]} before ${sorted[at]}`);
    isUnsorted.set(path, occasion !== null);
  }
  return isUnsorted.get(path) === true ? names : sorted;
}

/** How many bytes a full disk takes of a write, of which only `room` bytes need no new block. */
export function partThatFits(
  kernel: Kernel,
  path: string,
  [at, length]: readonly [number, number],
  room: number,
): number {
  const first = Math.floor((at + room) / PAGE);
  const spare = kernel.isFilling ? Math.floor((at + length - 1) / PAGE) - first : 0;
  const occasion = room + spare === 0 ? null : occasionOf(kernel, 'short_writes');
  kernel.isFilling = false;
  if (occasion === null) return 0;
  const taken = spare === 0 ? room : (first + 1 + occasion.draw(spare)) * PAGE - at;
  occasion.report(`the full disk took ${taken} of ${length} bytes for ${path}`);
  return taken;
}
