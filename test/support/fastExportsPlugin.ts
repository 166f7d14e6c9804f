import type { Plugin } from 'vite'

/** Runs at the end of a module. It is inserted as source text, so it must contain everything that it uses. */
function replaceGettersWithValues(exports: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(exports)) {
    // In an import cycle, a re-exported value may not exist yet.
    if (value !== undefined) Object.defineProperty(exports, name, { value, writable: true })
  }
  // V8 keeps an object without a prototype as a hash table, until it is searched as the prototype of another object.
  for (const _ in Object.create(exports)) break
}

/**
 * Vitest turns every use of an import into a hash table lookup and a getter call, which V8 cannot inline. This plugin
 * makes constant exports plain properties.
 */
export function fastExportsPlugin(): Plugin {
  return {
    name: 'fast-exports',
    enforce: 'post',
    transform: {
      filter: { id: { include: /\.tsx?$/, exclude: /node_modules/ }, code: { exclude: /^export (let|var) /m } },
      handler: (code) => ({
        code: `${code}\n;(${replaceGettersWithValues.toString()})(__vite_ssr_exports__)`,
        map: null,
      }),
    },
  }
}
