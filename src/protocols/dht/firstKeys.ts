import type { RandomStream } from '../../engine/kernel/random.ts'
import { distinctInSlices } from './distinct.ts'
import { ascending, type Id } from './identifiers.ts'

/** Returns a scenario's initial keys with their values. Yields periodically while it draws random keys. */
export function* firstKeys(
  config: { readonly bits: number; readonly keys: { count: number } | Record<string, string> },
  workload: RandomStream,
): Generator<undefined, Iterable<readonly [Id, string]>> {
  if ('count' in config.keys && typeof config.keys.count === 'number') {
    const drawn = yield* distinctInSlices(config.keys.count, 2 ** config.bits, workload)
    return numbered(ascending(drawn))
  }
  return Object.entries(config.keys as Record<string, string>).map(([key, value]) => [Number(key), value])
}

function* numbered(keys: readonly Id[]): Generator<[Id, string]> {
  for (const key of keys) yield [key, `V${key}`]
}
