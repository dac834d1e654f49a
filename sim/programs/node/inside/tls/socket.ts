/** tls.TLSSocket: both ends agree on a version and a protocol, and check certificates. */
import type { X509Certificate } from 'node:crypto';
import type { Duplex } from 'node:stream';
import { checkServerIdentity, type ConnectionOptions, type PeerCertificate } from 'node:tls';
import type { TlsOptions } from 'node:tls';
import { running } from '../../runtime.ts';
import { Socket } from '../net/socket.ts';
import { refusing } from '../refusal.ts';
import { coded, expectType } from '../wrong-argument.ts';
import { parse, SecureContext, verify } from './certificates.ts';
import { chooseCipher, defaultCipher, standardName } from './ciphers.ts';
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
  /** Left out if the sender has not restricted its ciphers. */
  readonly ciphers?: readonly string[] | undefined;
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
  readonly _parent: Socket | null;
  private readonly options: SecureOptions;
  private context: SecureContext;
  private version: string | undefined;
  private hasStarted = false;
  private cipher: string | undefined;
  private peer: readonly string[] = [];

  constructor(transport?: Duplex | null, options: SecureOptions = {}) {
    const context = options.secureContext ?? new SecureContext(options);
    if (!(context instanceof SecureContext)) {
      throw coded('ERR_TLS_INVALID_CONTEXT', 'context must be a SecureContext', TypeError);
    }
    const { allowHalfOpen = false } = options;
    super(transport ?? new Socket({ allowHalfOpen }), options as object);
    this.options = options;
    this.context = context;
    this._parent = transport instanceof Socket ? transport : null;
    // Some packages look here for the class with which Node wraps streams that are not sockets.
    if (!(this.transport instanceof Socket))
      Object.assign(this, { _handle: { _parentWrap: transport } });
  }
  get secureConnecting(): boolean {
    return !this.isSecure;
  }
  get _secureEstablished(): boolean {
    return this.isSecure;
  }
  /** Sends the client's first message. Packages call it under this name. */
  _start(): void {
    if (this.hasStarted || this.options.isServer === true) return;
    this.hasStarted = true;
    const { servername, ALPNProtocols } = this.options;
    this.servername ||= servername || false;
    const [{ versions, ciphers }, protocols] = [this.context, protocolsOf(ALPNProtocols)];
    this.sendHandshake({ servername: this.servername || undefined, versions, protocols, ciphers });
  }
  protected onHandshake(message: Message, next: () => void): void {
    if (message.alert !== undefined) return void this.destroy(sslError(message.alert));
    if (this.options.isServer === true && message.chain === undefined)
      return this.onClientHello(message, next);
    this.peer = message.chain ?? [];
    const error = this.options.isServer === true ? this.checkClient() : this.checkServer(message);
    if (error !== null) return void this.destroy(error);
    this.isSecure = true;
    const isClient = this.options.isServer !== true;
    if (isClient) this.emit('secureConnect');
    this.emit('secure');
    if (isClient) this.emit('session', this.getSession());
    next();
  }
  protected hangUp(): void {
    const early = 'Client network socket disconnected before secure TLS connection was established';
    const error = new Error(this.options.isServer === true ? 'socket hang up' : early);
    const { isServer, host, port, path } = this.options;
    this.destroy(Object.assign(error, { code: 'ECONNRESET' }, !isServer && { host, port, path }));
  }

  private onClientHello(
    { servername, versions = [], protocols = [], ciphers }: Message,
    next: () => void,
  ): void {
    const { SNICallback, ALPNProtocols, ALPNCallback, requestCert = false } = this.options;
    this.servername = servername ?? false;
    const answer = (error: Error | null, context?: SecureContext) => {
      if (error) return void this.destroy(error);
      if (context && !(context instanceof SecureContext)) {
        return void this.destroy(new TypeError('Invalid SNI context'));
      }
      const { chain } = (this.context = context || this.context);
      this.version = this.context.versions.findLast((one) => versions.includes(one));
      if (this.version === undefined)
        return this.refuse('tlsv1 alert protocol version', 'unsupported protocol');
      this.cipher = chooseCipher(this.version, this.context.ciphers, ciphers);
      if (this.cipher === undefined)
        return this.refuse('sslv3 alert handshake failure', 'no shared cipher');
      const asked = { servername: servername ?? '', protocols: [...protocols] };
      const own =
        ALPNCallback && protocols.length > 0 ? [ALPNCallback(asked)] : protocolsOf(ALPNProtocols);
      this.alpnProtocol = own.find((one) => protocols.includes(one as string)) ?? false;
      if (this.alpnProtocol === false && own.length > 0 && protocols.length > 0) {
        return this.refuse('tlsv1 alert no application protocol', 'no application protocol');
      }
      const chosen = this.alpnProtocol === false ? [] : [this.alpnProtocol];
      this.sendHandshake({
        versions: [this.version],
        protocols: chosen,
        ciphers: this.cipher === defaultCipher(this.version) ? undefined : [this.cipher],
        chain,
        wantsCertificate: requestCert,
      });
      next();
    };
    if (servername === undefined || SNICallback === undefined) answer(null);
    else SNICallback(servername, answer);
  }
  private refuse(alert: string, reason: string): void {
    this.sendHandshake({ alert });
    this.destroy(sslError(reason));
  }
  private checkServer({ versions, protocols, ciphers, wantsCertificate }: Message): Error | null {
    const { options, context, peer } = this;
    this.version = versions?.[0];
    this.cipher = ciphers?.[0];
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
    const rejects = options.rejectUnauthorized !== false;
    if (peer.length > 0) return this.authorize(verify(peer, context), rejects);
    this.authorizationError = 'UNABLE_TO_GET_ISSUER_CERT';
    return rejects ? sslError('peer did not return a certificate') : null;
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
    const version = this.getProtocol();
    const name = this.cipher ?? defaultCipher(version);
    return { name, standardName: standardName(name), version };
  }
  getEphemeralKeyInfo(): object | null {
    return this.options.isServer === true ? null : {};
  }
  /** Sessions are never resumed or renegotiated, which a real server may also choose. */
  getSession(): Buffer | undefined {
    return this.isSecure ? Buffer.from('a session that is never resumed') : undefined;
  }
  /** There are no records, so a valid size has no effect. */
  setMaxSendFragment(size: number): boolean {
    expectType('size', 'number', size);
    return size >= 512 && size <= 16_384;
  }
  setServername(name: string): void {
    expectType('name', 'string', name);
    if (this.options.isServer === true) {
      throw coded('ERR_TLS_SNI_FROM_SERVER', 'Cannot issue SNI from a TLS server-side socket');
    }
    this.servername = name;
  }
}

const keyed = 'exportKeyingMaterial getFinished getPeerFinished getSharedSigalgs setKeyCert';
Object.assign(TLSSocket.prototype, {
  setSession() {},
  getTLSTicket() {},
  isSessionReused: () => false,
  disableRenegotiation() {},
  ...refusing('TLSSocket', `${keyed} renegotiate enableTrace`, 'nothing is encrypted'),
});
