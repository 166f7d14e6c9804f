import type { LoaderGlobals } from './packedChunks.ts'

/** Starts a worker from the single file's chunks. The build replaces each `new Worker` with a call of this function. */
export function startBundledWorker(name: string): Worker {
  // A worker has no loader, but its own script includes the workers that it can start.
  return new Worker((globalThis as LoaderGlobals).getWorkerScriptUrl?.(name) ?? location.href, { name })
}
