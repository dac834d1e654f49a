/** The witness on Node. `VIA` is udp, tcp or http. Without it, this is a Maelstrom node. */
import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { constants } from 'node:fs';
import { open } from 'node:fs/promises';
import http from 'node:http';
import net from 'node:net';
import { hostname } from 'node:os';
import { createInterface } from 'node:readline';
import { beatsOf, randomLife, say, TICK_MS, WITNESSES, type Found } from './witness.ts';

type Send = (to: string, beat: string) => void;

const PORT = 7000;
/** Each record needs a new block, which a full disk refuses. */
const RECORD = 4096;

const recordAt = (index: number): Buffer => Buffer.alloc(RECORD, 1 + (index % 250));
const codeOf = (error: unknown): unknown => (error as NodeJS.ErrnoException).code;
const failed = (peer: string) => (error: unknown) => say('broken', peer, codeOf(error));

function found(bytes: Buffer): Found {
  for (let index = 0; ; index++) {
    const part = bytes.subarray(index * RECORD, (index + 1) * RECORD);
    if (part.length === 0) return [index, 'whole'];
    if (!part.equals(recordAt(index).subarray(0, part.length))) return [index, 'damaged'];
    if (part.length < RECORD) return [index, 'torn'];
  }
}

/** Returns a function that appends one record. */
async function openLog(): Promise<() => Promise<void>> {
  say('open');
  const file = await open('log', constants.O_RDWR | constants.O_CREAT);
  const [before, rest] = found(await file.readFile());
  say('found', before, rest);
  await file.truncate(before * RECORD);
  await (await open('.', 'r')).sync();
  say('opened');
  let records = before;
  return async () => {
    say('write', records + 1);
    await file.write(recordAt(records), 0, RECORD, records * RECORD);
    await file.sync();
    say('synced', ++records);
  };
}

function start(self: string, send: Send, version: number): void {
  const life = randomLife();
  let append: (() => Promise<void>) | null = null;
  let [tick, isWriting] = [0, false];
  async function write(): Promise<void> {
    isWriting = true;
    try {
      if (append === null) append = await openLog();
      else await append();
    } catch (error) {
      say('refused', codeOf(error));
    }
    isWriting = false;
  }
  say('start', version);
  void write();
  process.on('SIGTERM', () => {
    say('sigterm');
    process.exit(0);
  });
  setInterval(() => {
    say('tick');
    for (const [to, beat] of beatsOf(self, life, ++tick)) {
      say('sent', beat);
      send(to, beat);
    }
    if (!isWriting) void write();
  }, TICK_MS);
}

/** Looks the peer up for each beat. If that fails, the beat goes to the last known address. */
function byAddress(send: (address: string, to: string, beat: string) => void): Send {
  const known = new Map<string, string>();
  return (to, beat) =>
    void lookup(to)
      .then(({ address }) => {
        if (known.get(to) !== address) say('address', to, address);
        known.set(to, address);
      })
      .catch(() => say('no-address', to))
      .then(() => known.has(to) && send(known.get(to) as string, to, beat));
}

function udp(): Send {
  const socket = createSocket('udp4').on('message', (beat) => say('got', beat));
  socket.bind(PORT);
  return byAddress((address, _to, beat) => socket.send(beat, PORT, address));
}

function tcp(): Send {
  const take = (input: net.Socket) =>
    createInterface({ input })
      .on('line', (beat) => say('got', beat))
      .on('error', () => {});
  net.createServer(take).listen(PORT);
  const sockets = new Map<string, net.Socket>();
  return byAddress((address, to, beat) => {
    const key = `${to} ${address}`;
    if (!sockets.has(key)) {
      const socket = net.connect(PORT, address).setNoDelay().on('error', failed(to));
      sockets.set(key, socket);
      socket.on('close', () => sockets.delete(key)).resume();
    }
    sockets.get(key)?.write(`${beat}\n`);
  });
}

function overHttp(): Send {
  const server = http.createServer((request, response) => {
    say('got', request.headers['beat']);
    response.end();
  });
  server.listen(PORT);
  const agent = new http.Agent({ keepAlive: true });
  return byAddress((host, to, beat) => {
    const request = http.get({ host, port: PORT, agent, headers: { beat } }, (response) => {
      if (response.statusCode !== 200) say('status', to, response.statusCode);
      response.on('error', failed(to)).resume();
    });
    request.on('error', failed(to)).on('socket', (socket) => {
      // The agent would hide the error of a connection that is idle.
      if (!request.reusedSocket) socket.on('error', failed(to));
    });
  });
}

function maelstrom(): void {
  const post = (src: string, dest: string, body: object) =>
    console.log(JSON.stringify({ src, dest, body }));
  createInterface({ input: process.stdin }).on('line', (text) => {
    const { src, dest, body } = JSON.parse(text);
    if (body.type === 'Beat') return say('got', body.beat);
    if (body.type === 'init' && WITNESSES.includes(dest))
      start(dest, (to, beat) => post(dest, to, { type: 'Beat', beat }), 0);
    post(dest, src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, echo: body.echo });
  });
}

export function main(version: number): void {
  const via = process.env['VIA'] as 'udp' | 'tcp' | 'http' | undefined;
  if (via === undefined) maelstrom();
  else start(hostname(), { udp, tcp, http: overHttp }[via](), version);
}
