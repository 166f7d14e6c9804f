import type { PyodideAPI } from 'pyodide'
import { PYTHON_MEMORY_LIMIT_MB, PYTHON_OUTPUT_LIMIT_MB } from './pythonLimits.ts'

const MAX_MEMORY_BYTES = PYTHON_MEMORY_LIMIT_MB * 2 ** 20
const WASM_PAGE_BYTES = 2 ** 16
/** Emscripten's number for ENOSPC. */
const NO_SPACE_ERRNO = 51

const CAPABILITIES = [
  // The sandbox's policy has to allow this worker, so it would also allow a nested worker with the same restrictions.
  'Worker',
  'SharedWorker',
  // The browser already blocks the rest. Removing them is a second line of defense.
  'fetch',
  'importScripts',
  'XMLHttpRequest',
  'WebSocket',
  'WebSocketStream',
  'WebTransport',
  'EventSource',
  'FontFace',
  'BroadcastChannel',
  'indexedDB',
  'caches',
]

export function removeWorkerCapabilities(): void {
  for (let scope: object | null = globalThis; scope !== null; scope = Object.getPrototypeOf(scope)) {
    for (const name of CAPABILITIES) Reflect.deleteProperty(scope, name)
  }
}

/**
 * Refuses to grow the interpreter's memory beyond the limit, so Python raises `MemoryError`.
 *
 * @returns a function that tells whether the latest request was refused. Earlier refusals do not count, because the
 * allocator first asks for more than it needs.
 */
export function limitWasmMemory(): () => boolean {
  const { grow } = WebAssembly.Memory.prototype
  let wasRefused = false
  WebAssembly.Memory.prototype.grow = function (pages: number) {
    wasRefused = this.buffer.byteLength + pages * WASM_PAGE_BYTES > MAX_MEMORY_BYTES
    if (wasRefused) throw new RangeError('Memory limit')
    return grow.call(this, pages)
  }
  return () => wasRefused
}

/** Returns a function that adds up bytes. Above the limit, it calls `onExceeded` once and returns false. */
function createByteBudget(maxBytes: number, onExceeded: () => void): (bytes: number) => boolean {
  let total = 0
  return (bytes) => {
    const wasExceeded = total > maxBytes
    total += bytes
    if (total > maxBytes && !wasExceeded) onExceeded()
    return total <= maxBytes
  }
}

/** Files are stored outside the interpreter's memory, so they need their own limit. Python raises `OSError` above it. */
export function limitFileWrites({ FS }: PyodideAPI, onExceeded: () => void): void {
  const spend = createByteBudget(MAX_MEMORY_BYTES, onExceeded)
  const { MEMFS } = FS.filesystems
  for (const name of ['expandFileStorage', 'resizeFileStorage']) {
    const resize = MEMFS[name]
    MEMFS[name] = (file: { usedBytes: number }, bytes: number) => {
      if (!spend(Math.max(0, bytes - file.usedBytes))) throw new FS.ErrnoError(NO_SPACE_ERRNO)
      resize(file, bytes)
    }
  }
}

/** Discards the real `stdout` and `stderr`. A caller that wants the program's output replaces `sys.stdout`. */
export function limitPrinting(pyodide: PyodideAPI, onExceeded: () => void): void {
  const spend = createByteBudget(PYTHON_OUTPUT_LIMIT_MB * 2 ** 20, onExceeded)
  const write = ({ length }: Uint8Array) => {
    if (!spend(length)) throw new RangeError('Limit exceeded')
    return length
  }
  pyodide.setStdout({ write })
  pyodide.setStderr({ write })
}

const SIGINT = 2

/** Raises KeyboardInterrupt once, after the given time. Returns a function that cancels the interrupt. */
export function interruptAfter(pyodide: PyodideAPI, milliseconds: number): () => void {
  let deadline = performance.now() + milliseconds
  // Python polls element 0 and then clears it. A getter needs no second thread, and therefore no shared memory.
  const buffer = {
    get 0() {
      if (performance.now() < deadline) return 0
      deadline = Number.POSITIVE_INFINITY
      return SIGINT
    },
    set 0(_cleared: number) {},
  }
  pyodide.setInterruptBuffer(buffer as unknown as Int32Array)
  return () => {
    deadline = Number.POSITIVE_INFINITY
  }
}
