/** The table of small programs. */
import { addresses } from './addresses.ts';
import type { Cases } from './case.ts';
import { clients } from './clients.ts';
import { clones } from './clones.ts';
import { http2Cases } from './http2.ts';
import { keys } from './keys.ts';
import { language } from './language.ts';
import { loop } from './loop.ts';
import { modules } from './modules.ts';
import { order } from './order.ts';
import { processCases } from './process.ts';
import { sockets } from './sockets.ts';
import { streams } from './streams.ts';
import { tlsCases } from './tls.ts';
import { values } from './values.ts';

export const cases: Cases = {
  ...order,
  ...modules,
  ...streams,
  ...sockets,
  ...addresses,
  ...clients,
  ...http2Cases,
  ...keys,
  ...language,
  ...loop,
  ...tlsCases,
  ...values,
  ...clones,
  ...processCases,
};
