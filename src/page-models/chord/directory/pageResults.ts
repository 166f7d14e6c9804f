import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { nodeByModuloHashing } from '../../../protocols/chord/keyAssignment.ts'
import { findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import { NO_OP_EXPERIMENT_CALLBACKS } from '../../silentComputation.ts'
import {
  directoryPageUrlCodec,
  type KeyPlacementSectionState,
  LOOKUP_METHODS,
  type LookupMethod,
  type LookupMethodSectionState,
} from './directoryState.ts'
import { compareHashingSchemes, countKeysByOwner } from './keyPlacement.ts'
import { measureLookupSystem } from './measureLookupSystem.ts'

/** Computes the numbers that the directory page shows for a URL state. */
export async function computeKeyDirectoryPageResults(urlState: string): Promise<RunResultSnapshot> {
  const { part, keys, queries } = directoryPageUrlCodec.read(urlState)
  return part === 'keys' ? keyPlacementFacts(keys) : queryFacts(queries)
}

function keyPlacementFacts(state: KeyPlacementSectionState) {
  const { keys, before, after, modulo, hashing } = compareHashingSchemes(state)
  return {
    keys: keys.length,
    nodes: after.length,
    nodeIds: after,
    modulo: {
      moved: modulo.moved.size,
      node: nodeByModuloHashing(state.key, after.length),
      onNewNode: keys.filter((key) => nodeByModuloHashing(key, after.length) > before.length).length,
    },
    ring: {
      maxLoad: Math.max(...countKeysByOwner(keys, after).values()),
      moved: hashing.moved.size,
      movedKeys: [...hashing.moved],
      node: findKeyOwner(state.key, after),
    },
  }
}

/**
 * Measures the selected lookup design and the designs before it in `LOOKUP_METHODS`. The earlier designs are needed
 * because the lecture's text compares the selected design with them.
 */
async function queryFacts({ power, design, trouble }: LookupMethodSectionState) {
  const results: Partial<Record<LookupMethod, object>> = {}
  for (const compared of LOOKUP_METHODS.slice(0, LOOKUP_METHODS.indexOf(design) + 1)) {
    const system = { design: compared, nodes: 2 ** power, trouble }
    const { entries, steps, load, answered } = await measureLookupSystem(system, NO_OP_EXPERIMENT_CALLBACKS)
    results[compared] = { entries: entries.mean, steps: steps.mean, busiest: load.max, answered }
  }
  return results
}
