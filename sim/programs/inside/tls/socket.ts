/** tls.TLSSocket: both ends agree on a version and a protocol, and check certificates. */
import type { X509Certificate } from 'node:crypto';
import type { Duplex } from 'node:stream';
import { checkServerIdentity, type ConnectionOptions, type PeerCertificate } from 'node:tls';
import type { TlsOptions } from 'node:tls';
import { running } from '../../runtime.ts';
import { Socket } from '../net/socket.ts';
import { refusing } from '../refusal.ts';
import { parse, SecureContext, verify } from './certificates.ts';
import { sslError, Wrapper } from './wrapper.ts';

export type SecureOptions = Omit<
  ConnectionOptions & TlsOptions,
  'secureContext' | 'SNICallback'
> & {
  readonly isServer?: boolean;
  readonly secureContext?: SecureContext;
  readonly SNICallback?: (
    name: string,
    done: (error: Error | null, context?: SecureContext) => void,
  ) => void;
};

/**
 * A handshake message. There are three: the client's offer, the server's choice, the client's
 * reply.
 */
interface Message {
  readonly servername?: string | undefined;
  readonly versions?: readonly string[];
  readonly protocols?: readonly string[];
  readonly chain?: readonly string[];
  readonly wantsCertificate?: boolean;
  readonly alert?: string;
}

/** ALPNProtocols: names, or their wire format. */
function protocolsOf(given: unknown): string[] {
  if (!ArrayBuffer.isView(given)) return ((given ?? []) as unknown[]).map(String);
  const bytes = Buffer.from(given as Uint8Array);
  const end = 1 + (bytes[0] ?? 0);
  return end === 1 ? [] : [bytes.toString('latin1', 1, end), ...protocolsOf(bytes.subarray(end))];
}

export class TLSSocket extends Wrapper<Message> {
  authorized = false;
  authorizationError: string | null = null;
  alpnProtocol: string | false | null = null;
  servername: string | false | null = null;
  private readonly options: SecureOptions;
  private context: SecureContext;
  private version: string | undefined;
  private peer: readonly string[] = [];

  constructor(transport?: Duplex | null, options: SecureOptions = {}) {
    super(transport ?? new Socket(options as object));
    this.options = options;
    this.context = options.secureContext ?? new SecureContext(options);
    // Some packages look here for the class with which Node wraps streams that are not sockets.
    if (!(this.transport instanceof Socket))
      Object.assign(this, { _handle: { _parentWrap: transport } });
  }
  /** Sends the client's first message. Packages call it under this name. */
  _start(): void {
    const { servername, ALPNProtocols } = this.options;
    this.servername ||= servername || false;
    const [{ versions }, protocols] = [this.context, protocolsOf(ALPNProtocols)];
    this.sendHandshake({ servername: this.servername || undefined, versions, protocols });
  }
  protected onHandshake(message: Message, next: () => void): void {
    if (message.alert !== undefined) return void this.destroy(sslError(message.alert));
    if (this.options.isServer === true && message.chain === undefined)
      return this.onClientHello(message, next);
    this.peer = message.chain ?? [];
    const error = this.options.isServer === true ? this.checkClient() : this.checkServer(message);
    if (error !== null) return void this.destroy(error);
    this.isSecure = true;
    this.emit('secure');
    if (this.options.isServer !== true) this.emit('secureConnect');
    next();
  }
  protected hangUp(): void {
    const early = 'Client network socket disconnected before secure TLS connection was established';
    const error = new Error(this.options.isServer === true ? 'socket hang up' : early);
    this.destroy(Object.assign(error, { code: 'ECONNRESET' }));
  }

  private onClientHello(
    { servername, versions = [], protocols = [] }: Message,
    next: () => void,
  ): void {
    const { SNICallback, ALPNProtocols, ALPNCallback, requestCert = false } = this.options;
    this.servername = servername ?? false;
    const answer = (error: Error | null, context?: SecureContext) => {
      if (error) return void this.destroy(error);
      const { chain } = (this.context = context ?? this.context);
      this.version = this.context.versions.findLast((one) => versions.includes(one));
      if (this.version === undefined)
        return this.refuse('protocol version', 'unsupported protocol');
      const asked = { servername: servername ?? '', protocols: [...protocols] };
      const own =
        ALPNCallback && protocols.length > 0 ? [ALPNCallback(asked)] : protocolsOf(ALPNProtocols);
      this.alpnProtocol = own.find((one) => protocols.includes(one as string)) ?? false;
      if (this.alpnProtocol === false && own.length > 0 && protocols.length > 0) {
        return this.refuse('no application protocol', 'no application protocol');
      }
      const chosen = this.alpnProtocol === false ? [] : [this.alpnProtocol];
      this.sendHandshake({
        versions: [this.version],
        protocols: chosen,
        chain,
        wantsCertificate: requestCert,
      });
      next();
    };
    if (servername === undefined || SNICallback === undefined) answer(null);
    else SNICallback(servername, answer);
  }
  private refuse(alert: string, reason: string): void {
    this.sendHandshake({ alert: `tlsv1 alert ${alert}` });
    this.destroy(sslError(reason));
  }
  private checkServer({ versions, protocols, wantsCertificate }: Message): Error | null {
    const { options, context, peer } = this;
    this.version = versions?.[0];
    this.alpnProtocol = protocols?.[0] ?? false;
    const name = this.servername || options.host || 'localhost';
    const identify = options.checkServerIdentity ?? checkServerIdentity;
    // A server without a certificate is trusted. It replaces a real service whose key tests lack.
    const error =
      peer.length === 0
        ? null
        : (verify(peer, context) ?? identify(name, this.getPeerCertificate()));
    const { NODE_TLS_REJECT_UNAUTHORIZED: rejects } = running().own.process[
      'env'
    ] as NodeJS.ProcessEnv;
    const failure = this.authorize(error, options.rejectUnauthorized ?? rejects !== '0');
    if (failure === null)
      this.sendHandshake({ chain: wantsCertificate === true ? context.chain : [] });
    return failure;
  }
  private checkClient(): Error | null {
    const { options, context, peer } = this;
    if (options.requestCert !== true) return null;
    const error =
      peer.length > 0 ? verify(peer, context) : sslError('peer did not return a certificate');
    return this.authorize(error, options.rejectUnauthorized !== false);
  }
  private authorize(
    error: NodeJS.ErrnoException | null | undefined,
    rejects: boolean,
  ): Error | null {
    this.authorized = !error;
    this.authorizationError = error ? (error.code ?? error.message) : null;
    return error && rejects ? error : null;
  }

  getPeerX509Certificate(): X509Certificate | undefined {
    return this.peer.map(parse)[0];
  }
  getX509Certificate(): X509Certificate | undefined {
    return this.context.chain.map(parse)[0];
  }
  getPeerCertificate(isDetailed = false): PeerCertificate {
    const chain = this.peer.map((pem) => parse(pem).toLegacyObject());
    for (const [i, one] of isDetailed ? chain.entries() : []) {
      Object.assign(one, { issuerCertificate: chain[i + 1] ?? one });
    }
    return chain[0] ?? ({} as PeerCertificate);
  }
  getCertificate(): object {
    return this.getX509Certificate()?.toLegacyObject() ?? {};
  }
  getProtocol(): string {
    return this.version ?? 'TLSv1.3';
  }
  getCipher(): object {
    const name = 'TLS_AES_256_GCM_SHA384';
    return { name, standardName: name, version: this.getProtocol() };
  }
  setServername(name: string): void {
    this.servername = name;
  }
}

const keyed = 'exportKeyingMaterial getFinished getPeerFinished getSharedSigalgs setKeyCert';
Object.assign(TLSSocket.prototype, {
  // Sessions are never resumed or renegotiated, which a real server may also choose.
  getSession() {},
  setSession() {},
  getTLSTicket() {},
  isSessionReused: () => false,
  disableRenegotiation() {},
  getEphemeralKeyInfo: () => ({}),
  ...refusing(
    'TLSSocket',
    `${keyed} renegotiate setMaxSendFragment enableTrace`,
    'nothing is encrypted',
  ),
});
