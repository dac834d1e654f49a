/** How the project in a folder is started without Compose. */
import { join, resolve } from 'node:path';
import { isFile } from '../../support/io/index.ts';
import { readLaunch } from './command/launch.ts';
import { Findings, readText } from './findings.ts';

/** A package that reads `.env`, as a dependency in package.json. */
const LOADER = /"(?:dotenv(?:-(?!cli)[\w-]+)?|@dotenvx\/dotenvx|@nestjs\/config|next)"\s*:/;

interface StartCommand {
  /** The command, after what loads `.env` for a service that has no loader of its own. */
  readonly line: string;
  /** The command alone, as a `run`. */
  readonly plain: string;
  readonly stopSignal: string | undefined;
  readonly restarts: boolean;
  /** What is skipped. */
  readonly notes: readonly string[];
}

/** Mistakes in the command are reported when its program is loaded. */
export function readStartCommand(command: string, folder: string): StartCommand {
  const found = new Findings();
  const start = { env: {}, cwd: resolve(folder) };
  const { stopSignal, restarts = false } = readLaunch(
    { value: command, place: 'the command' },
    start,
    found,
  );
  const file = join(folder, '.env');
  const hasLoader = LOADER.test(readText(join(folder, 'package.json')) ?? '');
  const isLoaded = hasLoader || found.envFiles.has(resolve(file)) || !isFile(file);
  // Only a file that refers to variables is meant for a loader that substitutes them.
  const flag = readText(file)?.includes('${') === true ? '' : ' --no-expand';
  // `run` takes a single word for a stand-in, and a path for a file without arguments.
  const plain = /^[^./].* /s.test(command) ? command : `exec ${command}`;
  return {
    plain,
    line: isLoaded ? plain : `dotenv${flag} -- ${command}`,
    notes: [...found.notes],
    stopSignal,
    restarts,
  };
}
