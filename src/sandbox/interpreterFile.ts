// The library's build replaces this path: see vite.lib.config.ts.
const FILE = new URL(
  '../../node_modules/@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.wasm',
  import.meta.url,
)

/** Reads the WebAssembly binary of QuickJS, in a browser or in Node. */
export async function readQuickJsBinary(): Promise<Uint8Array> {
  if (FILE.protocol === 'file:') return process.getBuiltinModule('fs').promises.readFile(FILE)
  const response = await fetch(FILE)
  if (!response.ok) throw new Error(`The JavaScript interpreter cannot be loaded (HTTP ${response.status}).`)
  return new Uint8Array(await response.arrayBuffer())
}
