/** The disk, arguments and variables with which a node's first process starts. */
import { withLayout, type Disk, type Placed } from '../machine/index.ts';
import { pathOn, valueOn, withPlaces, type Placeable } from './files/places.ts';
import { HOME, withHostFiles } from './files/tree.ts';
import type { Kernel } from './kernel.ts';
import type { Invocation } from './loader.ts';

/** A program, with the paths of the host. */
export interface Located extends Placeable {
  /** Absolute. */
  readonly path: string;
  readonly cwd: string;
  /** PATH, and whatever else its interpreter needs to be found. */
  readonly env: Readonly<Record<string, string>>;
  /** What its container adds to the disk. */
  readonly layout?: readonly Placed[];
}

/** These make Rust and Python print a stack trace when they crash. */
const ENVIRONMENT = {
  HOME,
  LANG: 'C.UTF-8',
  TZ: 'UTC',
  RUST_BACKTRACE: '1',
  PYTHONFAULTHANDLER: '1',
};

export function firstDisk(program: Located, given: Disk): Disk {
  const disk = withPlaces(withHostFiles(given, [program.path, program.cwd]), program);
  const layout = (program.layout ?? []).map((one) => ({
    ...one,
    path: pathOn(disk, one.path),
    ...(one.target !== undefined && { target: pathOn(disk, one.target) }),
  }));
  return withLayout(disk, layout);
}

export function firstCall(
  program: Located,
  args: readonly string[],
  { disk, options }: Kernel,
): Invocation & { readonly cwd: string } {
  const { id, env } = options;
  const path = pathOn(disk, program.path);
  const variables = { ...ENVIRONMENT, ...program.env, HOSTNAME: id, ...env };
  return {
    name: path,
    cwd: pathOn(disk, program.cwd),
    args: [path, ...args.map((one) => valueOn(disk, one))],
    env: Object.entries(variables).map(
      ([name, value]) => `${name}=${(name === 'PATH' ? pathOn : valueOn)(disk, value)}`,
    ),
  };
}
