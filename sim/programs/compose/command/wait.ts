/** A simulated program that waits for each argument: seconds, or a `host:port` that accepts. */
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const RETRY_MS = 250;

function accepts(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: 1000 });
    const end = (isAccepted: boolean) => () => {
      socket.destroy();
      resolve(isAccepted);
    };
    socket.on('connect', end(true)).on('error', end(false)).on('timeout', end(false));
  });
}

for (const target of process.argv.slice(2)) {
  const [host = '', port] = target.split(':');
  if (port === undefined) await sleep(1000 * Number(target));
  else while (!(await accepts(host, Number(port)))) await sleep(RETRY_MS);
}
