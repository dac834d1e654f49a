/** The fault `corrupt` for programs. */
import type { AnyMessage, Effects } from '../../engine/index.ts';
import { corrupted, repaired } from '../machine/index.ts';
import type { Disk, End, Executable, Process, StoredDisk } from '../machine/index.ts';
import type { Role } from './phases/state.ts';

type Specs = ReadonlyMap<
  string,
  { readonly versions: readonly Executable[]; readonly role?: Role }
>;

/** The files of a simulated service have no checksums, unlike those of the real one. */
export const corruptAmong =
  (specs: Specs) =>
  (node: string, { disk }: { readonly disk: StoredDisk }, choose: (bound: number) => number) => {
    const { versions, role } = specs.get(node) ?? {};
    const isSimulated = versions?.[0]?.isStandIn === true && role?.server === undefined;
    return { disk: isSimulated ? disk : corrupted(disk, choose) };
  };

/** The exit codes of a success, SIGBUS and SIGSEGV. */
const NO_REFUSAL = [0, 135, 139];

/** To refuse a damaged file is right. Returns the disk after an operator has repaired it. */
export function diskAfterRefusal(
  life: Process,
  { code }: End,
  effects: Effects<AnyMessage, never>,
): Disk | undefined {
  const repair =
    NO_REFUSAL.includes(code) || effects.incarnation === 0 ? null : repaired(life.written());
  if (repair === null) return undefined;
  const text = `(it exits with code ${code}, and starts again with ${repair.path} repaired)`;
  effects.log({ event: 'printed', context: { text } });
  return repair.disk;
}
