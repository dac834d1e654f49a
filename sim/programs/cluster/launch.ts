/** How each host of a run is started, for a reader who wants to start it without Schism. */
import { isUtf8 } from 'node:buffer';
import type { World } from '../../engine/index.ts';
import { serversOf, type Scenario } from '../../scenario/index.ts';
import { placeOf, serverOf, settingsOf } from './phases/processes.ts';
import { programStates } from './protocol.ts';

export interface HostLaunch {
  readonly host: string;
  /** Of a real server: `etcd 3.4.23`. */
  readonly version: string | undefined;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The text files on a server's new disk, by path. */
  readonly files: Readonly<Record<string, string>>;
}

export function launchesOf(
  world: World,
  { programs = {}, maelstrom, adapter_workload: workload }: Partial<Scenario>,
): HostLaunch[] {
  // Maelstrom starts its services itself.
  if (maelstrom !== undefined) {
    const command = [maelstrom.bin, ...maelstrom.args];
    return serversOf(maelstrom).map((host) => ({
      host,
      version: undefined,
      command,
      env: {},
      files: {},
    }));
  }
  return programStates(world).map(({ program, life }) => {
    const { id, args, env, layout = [] } = placeOf(life).spec;
    const server = serverOf(life);
    const config = programs[program];
    const drawn = settingsOf(life, world.config.seed);
    if (server === undefined) {
      // Its spec also has what Schism passes to its own stand-ins and clients.
      const isAdapter = placeOf(life).spec.role?.ready === 'client' && workload !== undefined;
      const run = isAdapter ? workload.adapter : (config?.run ?? program);
      const command = [...run.split(' '), ...(config?.args ?? [])];
      return {
        host: id,
        version: undefined,
        command,
        env: { ...config?.env, ...drawn },
        files: {},
      };
    }
    const files = layout.flatMap(({ path, bytes }) =>
      bytes !== undefined && isUtf8(bytes) ? [[path, Buffer.from(bytes).toString()] as const] : [],
    );
    return {
      host: id,
      version: server.title,
      command: [server.node.executable, ...args],
      env: { ...env, ...drawn },
      files: Object.fromEntries(files),
    };
  });
}
