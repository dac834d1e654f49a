/** What is built once on a machine: the preloaded library, and an empty database cluster. */
import { compiledC } from '../../../../support/io/index.ts';

export {
  cachedPath,
  NativeError as ServerError,
  shortHash as hash,
} from '../../../../support/io/index.ts';

const FLAGS = [
  '-O1',
  '-shared',
  '-fPIC',
  '-fvisibility=hidden',
  '-U_FORTIFY_SOURCE',
  '-ldl',
  '-lpthread',
];

/** The library that is preloaded into the server. */
export const compiledLibrary = (): string =>
  compiledC(
    'sim/programs/stand-ins/postgres/host/native',
    'library.so',
    FLAGS,
    (why) =>
      `the real server needs a C compiler once (${why}): ` +
      "apt-get install gcc libc6-dev, or set CC; or use engine: 'pglite'",
  );
