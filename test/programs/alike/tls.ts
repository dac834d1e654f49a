/** TLS handshakes with a generated self-signed certificate, and some smaller modules. */
import { AsyncLocalStorage } from 'node:async_hooks';
import crypto from 'node:crypto';
import { once } from 'node:events';
import https from 'node:https';
import net, { type AddressInfo } from 'node:net';
import { performance, PerformanceObserver } from 'node:perf_hooks';
import readline from 'node:readline';
import { Readable } from 'node:stream';
import tls from 'node:tls';
import { nextEvent, sayResult, type Cases } from './case.ts';

function der(tag: number, ...parts: Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  const length = body.length < 128 ? [body.length] : [0x81, body.length];
  return Buffer.concat([Buffer.from([tag, ...length]), body]);
}
function selfSigned(name: string): { readonly key: string; readonly cert: string } {
  const { publicKey, privateKey } = crypto.generateKeyPairSync('ed25519');
  const ed25519 = der(48, Buffer.from('06032b6570', 'hex'));
  const who = der(
    48,
    der(49, der(48, Buffer.from('0603550403', 'hex'), der(12, Buffer.from(name)))),
  );
  const times = ['200101000000Z', '491231000000Z'].map((time) => der(23, Buffer.from(time)));
  const spki = publicKey.export({ type: 'spki', format: 'der' });
  const body = der(48, der(2, Buffer.from([1])), ed25519, who, der(48, ...times), who, spki);
  const whole = der(
    48,
    body,
    ed25519,
    der(3, Buffer.from([0]), crypto.sign(null, body, privateKey)),
  );
  const key = privateKey.export({ type: 'pkcs8', format: 'pem' });
  return { key, cert: new crypto.X509Certificate(whole).toString() };
}
async function portOf(server: net.Server): Promise<number> {
  await once(server.listen(0), 'listening');
  return (server.address() as AddressInfo).port;
}
const codeOf = (error: unknown) => (error as NodeJS.ErrnoException).code;

export const tlsCases: Cases = {
  async 'both ends agree on a cipher, and keys are validated'(say) {
    const own = selfSigned('localhost');
    for (const wrong of [{ key: selfSigned('other').key }, { minVersion: 'x' as never }]) {
      sayResult(
        (_name, code) => say(code),
        () => tls.createServer({ ...own, ...wrong }),
      );
    }
    const server = tls.createServer({ ...own, ciphers: 'TLS_AES_128_GCM_SHA256' }, (one) =>
      one.end('hello'),
    );
    const place = { port: await portOf(server), ca: own.cert };
    const client = tls.connect(place, () => say(client.getCipher().name));
    await nextEvent(client.resume(), 'end');
    say(client.bytesRead);
    say(
      (
        (await nextEvent(
          tls.connect({ ...place, ciphers: 'TLS_AES_256_GCM_SHA384' }),
          'error',
        )) as Error
      ).message.includes('handshake failure'),
    );
    server.close();
  },
  async 'a client checks the certificate, the name and the version'(say) {
    const own = selfSigned('localhost');
    const server = tls.createServer({ ...own, ALPNProtocols: ['b', 'a'], minVersion: 'TLSv1.3' });
    const port = await portOf(
      server.on('secureConnection', (one) => one.on('error', () => {}).end('hello')),
    );
    const ca = own.cert;
    const all: tls.ConnectionOptions[] = [
      {},
      { rejectUnauthorized: false },
      { ca, ALPNProtocols: ['a', 'b'] },
      { ca, servername: 'other' },
      { ca, maxVersion: 'TLSv1.2' },
      { ca, socket: net.connect(port) },
    ];
    for (const options of all) {
      const socket = tls.connect({ port, ...options }, () => {
        const { subject } = socket.getPeerCertificate();
        say(socket.authorized, socket.authorizationError, socket.alpnProtocol, subject.CN);
      });
      socket.on('data', (bytes) => say(String(bytes))).on('error', (error) => say(codeOf(error)));
      await nextEvent(socket, 'close');
    }
    server.close();
  },
  async 'an HTTPS server asks for a certificate, and turns plain clients away'(say) {
    const [own, client] = [selfSigned('localhost'), selfSigned('client')];
    const server = https.createServer(
      { ...own, ca: client.cert, requestCert: true },
      (request, response) => {
        response.sendDate = false;
        response.end((request.socket as tls.TLSSocket).getPeerCertificate().subject.CN);
      },
    );
    const port = await portOf(server);
    const asked = https.get({ port, ...client, ca: own.cert, agent: false });
    const [answer] = (await once(asked, 'response')) as [Readable & { headers: object }];
    say(String(await answer.toArray()), 'date' in answer.headers);
    net
      .connect(port)
      .on('error', () => {})
      .end('GET / HTTP/1.1\r\n\r\n');
    say(codeOf(await nextEvent(server, 'tlsClientError')));
    server.close();
  },
  async 'events of a socket have the context in which it connected'(say) {
    const server = net.createServer((socket) => socket.end('!'));
    const [port, storage] = [await portOf(server), new AsyncLocalStorage()];
    const socket = storage.run(7, () => net.connect(port));
    for (const name of ['connect', 'data', 'close'])
      socket.on(name, () => say(name, storage.getStore()));
    await once(socket, 'close');
    server.close();
  },
  async 'marks and measures'(say) {
    const seen = new Promise<string[]>((done) => {
      const observer = new PerformanceObserver((list) =>
        done(list.getEntries().map(({ name }) => name)),
      );
      observer.observe({ entryTypes: ['measure'] });
    });
    performance.mark('a', { startTime: 2 });
    say(performance.measure('b', { start: 'a', end: 7 }).duration, await seen);
    sayResult(say, () => performance.measure('c', 'none').name);
  },
  async 'lines across chunks, and arguments of crypto'(say) {
    const input = Readable.from(['a\r', '\nb\n', 'c']);
    for await (const line of readline.createInterface({ input, crlfDelay: Infinity })) say(line);
    sayResult(say, () => crypto.randomInt(3, 1));
    sayResult(say, () => crypto.pbkdf2('a', 'b', 1, 8, 'none', say));
    say(
      crypto
        .randomFillSync(new Uint32Array(3), 1, 1)
        .map((n) => Math.sign(n))
        .join(),
    );
  },
};
