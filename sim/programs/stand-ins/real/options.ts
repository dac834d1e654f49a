/** The options that all real servers have. */
import { z } from 'zod';

export const bin = z
  .string()
  .min(1)
  .optional()
  .describe('The executable of the real server. Default: the installed one.');

export const engine = z
  .literal('server', { error: "expected 'server', or no engine for the built-in imitation" })
  .optional()
  .describe("'server' runs the installed redis-server in place of the imitation.");

export const port = (usual: number) =>
  z.int().min(1).max(65_535).default(usual).describe('The port for clients.');
