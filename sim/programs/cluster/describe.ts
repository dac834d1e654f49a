/** The user's function that describes binary messages. Only stories call it. */
import type { AnyProtocol } from '../../engine/index.ts';

/** Where a message travels. */
interface Route {
  /** Host names. */
  readonly from: string;
  readonly to: string;
  /** The port of the server, or the one to which a datagram is addressed. */
  readonly port: number;
  /** The method of a gRPC message: `/etcdserverpb.KV/Put`. */
  readonly path?: string;
}

/**
 * Gets a datagram, an HTTP body, a WebSocket frame, or what a program wrote to a socket at once.
 */
export type Describe = (bytes: Buffer, route: Route) => string;

export const withDescribe = (protocol: AnyProtocol, describe: Describe | undefined): AnyProtocol =>
  Object.assign(protocol, { describeBinary: describe });

export const describeOf = ({
  protocol,
}: {
  readonly protocol: AnyProtocol;
}): Describe | undefined => (protocol as { readonly describeBinary?: Describe }).describeBinary;
