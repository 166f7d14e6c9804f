import { createContext, use, useMemo } from 'react'
import type { Size } from '../../scene/graphics/figureSpace.ts'
import { SceneCache } from '../../scene/SceneCache.ts'

/** The data that the visible figure shares with the renders that prepare its next steps. */
export interface PreparedScenes {
  readonly cache: SceneCache
  /** The size of the visible figure. */
  size?: Size | undefined
}

export function recordVisibleSize(prepared: PreparedScenes | undefined, size: Size | undefined): void {
  if (prepared) prepared.size = size
}

export const PreparedScenesContext = createContext<PreparedScenes | undefined>(undefined)

/** The size for a figure that is not on the page, and so cannot be measured. */
export const UnseenStageSizeContext = createContext<Size | undefined>(undefined)

/** Calls a lab's scene function, unless the same arguments were used recently or while the page was idle. */
export function useScene<Args extends readonly [input: unknown, ...unknown[]], Scene>(
  build: (...args: Args) => Scene,
  ...args: Args
): Scene {
  const [input] = args
  // biome-ignore lint/correctness/useExhaustiveDependencies: an equal input can have a recording that has grown
  const ownCache = useMemo(() => new SceneCache(1), [input]) // oxlint-disable-line react-hooks/exhaustive-deps
  return (use(PreparedScenesContext)?.cache ?? ownCache).get(build, ...args)
}
