import { Frame } from '../engine/record/frame.ts'

/** The deepest values that are built again for each render are the IDs in `input.frame.featuredMessages`. */
const MAX_COMPARED_DEPTH = 4

const isData = (value: unknown): value is Record<string, unknown> =>
  Array.isArray(value) || value instanceof Frame || (value instanceof Object && value.constructor === Object)

/** Compares lists, records and frames by their contents, and anything else by identity. */
function isSameData(a: unknown, b: unknown, depth: number): boolean {
  if (a === b) return true
  if (depth === 0 || !isData(a) || !isData(b)) return false
  const keys = Object.keys(a)
  return keys.length === Object.keys(b).length && keys.every((key) => key in b && isSameData(a[key], b[key], depth - 1))
}

/** The last scene of a recording that no longer grows. */
export class SceneCache {
  #last: { readonly key: unknown; readonly scene: unknown } | undefined

  /** Returns the result of `build(...args)`, which must be a pure function. */
  get<Args extends readonly unknown[], Scene>(build: (...args: Args) => Scene, ...args: Args): Scene {
    const key = [build, ...args]
    if (!this.#last || !isSameData(this.#last.key, key, MAX_COMPARED_DEPTH)) this.#last = { key, scene: build(...args) }
    return this.#last.scene as Scene
  }
}
