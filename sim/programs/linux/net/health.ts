/** The health check of `ready: { url }`. As under Docker, it runs on the node's own machine. */
import { HEALTH, tcp } from '../../machine/index.ts';
import { E } from '../abi.ts';
import { notModelled } from '../errors.ts';
import { dial, Link, type LinkEnd } from './link.ts';
import { Alarm, type Network } from './network.ts';

export class HealthCheck implements LinkEnd {
  private readonly network: Network;
  private readonly url: string;
  private pauseMs: number = HEALTH.firstPauseMs;
  private attempt: { readonly link: Link; readonly timeout: Alarm; answer: string } | null = null;

  constructor(network: Network, url: string) {
    if (!url.startsWith('http:'))
      notModelled('a health check of an executable over HTTPS: use `ready: { port }`');
    [this.network, this.url] = [network, url];
  }
  poll(): void {
    const { network } = this;
    const { hostname, port } = new URL(this.url);
    const found = tcp.lookUp(hostname.replace(/^\[(.*)\]$/, '$1'), network);
    if (typeof found === 'string') return this.end(found);
    const timeout = new Alarm(network, HEALTH.timeoutMs, this, 'giveUp');
    this.attempt = { link: new Link(network, this), timeout, answer: '' };
    dial(
      network,
      this.attempt.link,
      found[0] as string,
      Number(port || 80),
      network.freePort() ?? 0,
    );
  }
  onWritable(): void {
    const { host, pathname, search } = new URL(this.url);
    const lines = [`GET ${pathname}${search} HTTP/1.1`, `Host: ${host}`, 'Connection: close'];
    this.attempt?.link.write(Buffer.from(`${lines.join('\r\n')}\r\n\r\n`));
  }
  onBytes(bytes: string | null): void {
    if (bytes === null || this.attempt === null) return this.end('ECONNRESET');
    const answer = (this.attempt.answer += bytes);
    if (!answer.includes('\n')) return;
    const [, status] = /^HTTP\/\S+ (\d+)/.exec(answer) ?? [];
    if (status === undefined) this.end('the answer is not HTTP');
    else this.end(Number(status) < 400 ? 'passed' : `status ${status}`);
  }
  onFailure(error: number): void {
    this.end(error === E.CONNREFUSED ? 'ECONNREFUSED' : 'ECONNRESET');
  }
  giveUp(): void {
    this.end('no answer');
  }

  private end(result: string): void {
    this.attempt?.timeout.close();
    this.attempt?.link.close(false);
    this.attempt = null;
    this.network.world.report(['health', result]);
    if (result === 'passed') return;
    void new Alarm(this.network, this.pauseMs, this, 'poll');
    this.pauseMs = HEALTH.nextPauseMs(this.pauseMs);
  }
}
