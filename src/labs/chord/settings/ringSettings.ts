import { applyRingToScenario, type PartialRing, readRingOfScenario } from '../../../problems/chord/ringOfScenario.ts'
import { formatRingFields, readRing, ringSystem } from '../../../problems/chord/ringSystem.ts'
import { ProblemFieldReader } from '../../../problems/definition.ts'
import type { ChordScenario } from '../../../protocols/chord/config.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { minIdentifierBits } from '../../dht/minIdentifierBits.ts'
import type { SettingsSystem } from '../../SystemSettings.tsx'

/** The field of a longer list stays empty. */
const MAX_LISTED_IDS = 64
/** A run has no worked tables, so its ring may be larger than that of a problem. */
const MAX_IDS_IN_SETTINGS = 1000

/**
 * Returns the ring's fields for the Settings of one scenario. A list that the user has not edited is left to the
 * scenario. So it can be generated, too long to list, or hashed from names, which are hashed again when m changes.
 *
 * @param initialNodes the nodes at the start of the run, for a scenario that generates them.
 */
export function createRingSettings(
  scenario: ChordScenario,
  initialNodes: readonly DhtId[],
): SettingsSystem<PartialRing> {
  const ring = readRingOfScenario(scenario)
  const listIfShort = (ids: readonly DhtId[] = []) => (ids.length > MAX_LISTED_IDS ? [] : sortIdsAscending(ids))
  const nodes = listIfShort(ring.nodes ?? initialNodes)
  const keys = listIfShort(ring.keys)
  const current = formatRingFields({ ...ring, nodes, keys })
  const hasUnlistedIds = nodes.length < (ring.nodes ?? initialNodes).length || keys.length !== ring.keys?.length
  return {
    fields: ringSystem.fields,
    help: `${ringSystem.help}${hasUnlistedIds ? ' An empty field keeps the nodes or keys of this ring.' : ''}`,
    readScenario: () => current,
    parse(fields) {
      const { texts } = fields
      const [keepsNodes, keepsKeys] = [texts.nodes === current.nodes, texts.keys === current.keys]
      // One placeholder node makes the other fields readable on their own.
      const reader = new ProblemFieldReader({
        ...texts,
        ...(keepsNodes && { nodes: '0' }),
        ...(keepsKeys && { keys: '' }),
      })
      const typed = readRing(reader, 1, MAX_IDS_IN_SETTINGS)
      const hasSameNodes = keepsNodes || typed.nodes.join() === nodes.join()
      // Stored keys that no longer fit are dropped, so they need no bits.
      const minBits = hasSameNodes ? minIdentifierBits({ ...scenario, config: { ...scenario.config, keys: {} } }) : 0
      if (typed.bits < minBits) fields.refuse('m', `The nodes and actions of this run need m = ${minBits}.`)
      const { nodePrefix, nodeNames } = (keepsNodes ? ring : typed).notation ?? {}
      const { keyPrefix, keyNames } = (keepsKeys ? ring : typed).notation ?? {}
      const written = Object.entries({ nodePrefix, keyPrefix, nodeNames, keyNames }).filter(([, value]) => value)
      return {
        ...typed,
        nodes: hasSameNodes ? undefined : typed.nodes,
        keys: keepsKeys ? undefined : typed.keys,
        notation: written.length > 0 ? Object.fromEntries(written) : undefined,
      }
    },
    applyToScenario: (old, edited) => applyRingToScenario(old as ChordScenario, edited),
  }
}
