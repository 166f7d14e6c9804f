import { isSameData } from './isSameData.ts'

/** The deepest values that are built again for each render are the IDs in `input.frame.featuredMessages`. */
const MAX_COMPARED_DEPTH = 4

/** The most recently used scenes of a recording that no longer grows. */
export class SceneCache {
  readonly #capacity: number
  #entries: readonly { readonly key: unknown; readonly scene: unknown }[] = []

  constructor(capacity: number) {
    this.#capacity = capacity
  }

  /** Returns the result of `build(...args)`, which must be a pure function. */
  get<Args extends readonly unknown[], Scene>(build: (...args: Args) => Scene, ...args: Args): Scene {
    const key = [build, ...args]
    const known = this.#entries.find((entry) => isSameData(entry.key, key, MAX_COMPARED_DEPTH))
    const entry = known ?? { key, scene: build(...args) }
    this.#entries = [entry, ...this.#entries.filter((other) => other !== entry)].slice(0, this.#capacity)
    return entry.scene as Scene
  }
}
