/**
 * Schemas of options whose strings are names. Each is marked with what it names, so that a test can
 * draw a valid value for any option.
 */
import { z } from 'zod';

/** A node's id, a key of the workload, or a name that the option itself introduces. */
export type Named = 'node' | 'key' | 'group';

export const optionNames = z.registry<{ readonly names: Named }>();

const naming = (names: Named) => (): z.ZodString => z.string().register(optionNames, { names });

export const nodeOption = naming('node');
export const keyOption = naming('key');
export const groupOption = naming('group');
