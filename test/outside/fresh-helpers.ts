/**
 * Runs before each test file. Files share a process, and the sources that Node has loaded in it.
 * Helpers are evaluated anew, because their folders and hooks belong to one file.
 */
import { vi } from 'vitest';

vi.resetModules();
