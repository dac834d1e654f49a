/** Starts a server from its files, and shuts it down as Redis does on SIGTERM. */
import type { Server as Listening } from 'node:net';
import { readIfPresent, replaceFile } from '../durable.ts';
import { commands } from './commands/index.ts';
import { follow } from './commands/replication.ts';
import { unpause } from './execution.ts';
import { listen } from './listen.ts';
import { replayAll, silentClient } from './replay.ts';
import { AppendOnlyFile } from './persistence/append-only-file.ts';
import { readSettings } from './persistence/config-file.ts';
import { answerTest, setupDumpOf } from './questions.ts';
import { Server } from './server.ts';
import { defaults, parseAddress, type Settings } from './settings.ts';

/** The default of `shutdown-timeout`, and how often Redis checks its replicas during that time. */
const SHUTDOWN_MS = 10_000;
const CHECK_MS = 100;

/** The `process` object. It is given only if the server has the process to itself. */
interface Owner {
  on(signal: 'SIGTERM', listener: () => void): unknown;
  exit(code: number): void;
}

export function start(given: Partial<Settings> = {}, owner?: Owner): Listening {
  const settings = readSettings({ ...defaults, ...given });
  const server = new Server(settings, commands);
  if (settings.append_only === 'no') loadDump(server);
  else server.listeners.push(new AppendOnlyFile(server));
  server.dump.savedChanges = server.changes;
  if (settings.replica_of !== null) follow(server, parseAddress(settings.replica_of));
  server.flush();
  owner?.on('SIGTERM', () => shutDown(server, () => owner.exit(0)));
  answerTest(server);
  return listen(server);
}

function loadDump(server: Server): void {
  const ofSetup = readIfPresent(setupDumpOf(server));
  if (ofSetup?.length) replaceFile(setupDumpOf(server), '');
  const dump = ofSetup?.length ? ofSetup : readIfPresent(server.dump.path);
  if (dump === undefined) return;
  const client = silentClient(server, 'dump file');
  replayAll(server, client, dump);
  server.disconnect(client);
}

/**
 * Pauses writes until the replicas have caught up, saves, and exits. If saving fails, it resumes.
 */
function shutDown(server: Server, exit: () => void): void {
  const { replication, dump } = server;
  const offset = replication.writeOffset;
  const isAhead = () => replication.countAt(offset) < replication.replicas.size;
  const finish = (waitedMs: number): void => {
    if (isAhead() && waitedMs < SHUTDOWN_MS) {
      setTimeout(() => finish(waitedMs + CHECK_MS), CHECK_MS);
    } else if (!dump.isEnabled || dump.save()) {
      server.stop();
      exit();
    } else {
      unpause(server);
      server.flush();
    }
  };
  if (isAhead()) {
    server.pause.begin('write', Infinity, () => undefined);
    replication.ask();
    server.flush();
  }
  finish(0);
}
