/** The package bson. Few tests need it, so it is loaded at its first use. */
import { createRequire } from 'node:module';
import type * as Bson from 'bson';

export type Document = Bson.Document;

export const bson = () => createRequire(import.meta.url)('bson') as typeof Bson;
