/** The requests and the check, for both Schism and Linux. */
import { connect } from 'node:net';

/** A reply `granted …` comes twice; a reply is `damaged…`; an open connection gives no reply. */
export type Symptom = 'duplicate' | 'damaged' | 'hang';

const PATIENCE_MS = 3000;

function open(host: string, port: number) {
  const socket = connect({ host, port, noDelay: true });
  let text = '';
  let settle: ((reply: string | null) => void) | undefined;
  socket.on('error', () => {}).on('close', () => settle?.(null));
  socket.on('data', (bytes) => {
    text += bytes.toString();
    if (text.endsWith('\n')) settle?.(text.trim());
  });
  const ask = (request: string) =>
    new Promise<string | null>((resolve) => {
      [text, settle] = ['', resolve];
      socket.write(`${request}\n`);
    });
  return { socket, ask };
}

/** In a round, all connections send their verb and the round's number at once. */
export function workload(host: string, port: number, verbs: readonly string[]) {
  const connections: ReturnType<typeof open>[] = [];
  const granted = new Set<string>();
  let rounds = 0;
  function ask(verb: string, i: number) {
    let connection = connections[i];
    if (connection?.socket.writable !== true) connection = connections[i] = open(host, port);
    return connection.ask(`${verb} ${rounds}`);
  }
  async function round(): Promise<Symptom | 'answered' | 'closed'> {
    rounds++;
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<null>((resolve) => (timer = setTimeout(resolve, PATIENCE_MS, null)));
    const replies = await Promise.race([Promise.all(verbs.map(ask)), late]);
    clearTimeout(timer);
    if (replies === null) return 'hang';
    for (const reply of replies) {
      if (reply === null) continue;
      if (reply.startsWith('damaged')) return 'damaged';
      if (granted.has(reply)) return 'duplicate';
      if (reply.startsWith('granted')) granted.add(reply);
    }
    return replies.includes(null) ? 'closed' : 'answered';
  }
  return { round, close: () => connections.splice(0).forEach(({ socket }) => socket.destroy()) };
}
