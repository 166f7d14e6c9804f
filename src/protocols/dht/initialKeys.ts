import type { RandomStream } from '../../engine/kernel/random.ts'
import { pickDistinctIntegersPausably } from './distinctIntegers.ts'
import { type DhtId, sortIdsAscending } from './identifiers.ts'

/**
 * Returns a scenario's initial keys with their values. While it draws random keys, it yields at intervals, so that the
 * caller can pause.
 */
export function* buildInitialDhtKeysPausably(
  config: { readonly bits: number; readonly keys: { count: number } | Record<string, string> },
  workload: RandomStream,
): Generator<undefined, Iterable<readonly [DhtId, string]>> {
  if ('count' in config.keys && typeof config.keys.count === 'number') {
    const drawn = yield* pickDistinctIntegersPausably(config.keys.count, 2 ** config.bits, workload)
    return numbered(sortIdsAscending(drawn))
  }
  return Object.entries(config.keys as Record<string, string>).map(([key, value]) => [Number(key), value])
}

function* numbered(keys: readonly DhtId[]): Generator<[DhtId, string]> {
  for (const key of keys) yield [key, `V${key}`]
}
