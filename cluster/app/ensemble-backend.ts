/** The console backend for an ensemble that Muster manages. */
import type { Backend } from '../server/backend.ts';
import { execute } from './execute.ts';
import { openFeed, type Sources } from './feeds.ts';

export function ensembleBackend(sources: Sources): Backend {
  return {
    purpose: sources.interceptor === null ? 'ensemble' : 'drill',
    execute: (command) => execute(command, sources),
    openFeed: (view, sink) => openFeed(view, { sources, sink }),
  };
}
