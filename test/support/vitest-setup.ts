import { readFile } from 'node:fs/promises'
import * as fc from 'fast-check'
import { vi } from 'vitest'

// A fixed seed gives the same cases in every run, so a failure reproduces on every machine. Set FUZZ_SEED to try other
// cases.
fc.configureGlobal({ seed: Number(process.env.FUZZ_SEED ?? 20171120) })

// In the simulated DOM, the interpreter's URL points to a server that does not exist, so read the file directly.
if ('document' in globalThis) {
  vi.doMock('../../src/sandbox/interpreterFile.ts', () => ({
    readQuickJsBinary: () => readFile('node_modules/@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.wasm'),
  }))
}
