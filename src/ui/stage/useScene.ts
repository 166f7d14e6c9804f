import { useMemo } from 'react'
import { SceneCache } from '../../scene/SceneCache.ts'

/** Calls a lab's scene function, unless the previous render had the same input and equal options. */
export function useScene<Args extends readonly [input: unknown, ...unknown[]], Scene>(
  build: (...args: Args) => Scene,
  ...args: Args
): Scene {
  const [input] = args
  // biome-ignore lint/correctness/useExhaustiveDependencies: an equal input can have a recording that has grown
  const cache = useMemo(() => new SceneCache(), [input]) // oxlint-disable-line react-hooks/exhaustive-deps
  return cache.get(build, ...args)
}
