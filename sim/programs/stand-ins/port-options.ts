/** The options that say where a stand-in listens. */
import { z } from 'zod';

const port = z.int().min(1).max(65_535);

export const plainPorts = (...usual: number[]) =>
  z
    .union([port, z.array(port)])
    .default(usual)
    .describe(`One port or several; by default ${usual.join(', ')}.`);

export const tlsPort = (usual: number) =>
  port.nullable().default(usual).describe('The port for TLS, even if `port` has it; null: none.');
