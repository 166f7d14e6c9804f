import { toGlobalNote } from '../../engine/compose/composeBehaviors.ts'
import type { SubprotocolFact } from '../../engine/compose/protocolPart.ts'
import type { Fact } from '../../engine/kernel/fact.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { FactNarration, LabProtocol } from '../../engine/run/protocol.ts'
import { STORE_CLIENT_ADDRESS, SUBPROTOCOLS_BY_NAME, type SubprotocolName } from '../../protocols/stack/addresses.ts'
import { narratedChordProtocol } from '../chord/protocol.ts'
import { narratedMapReduceProtocol } from '../mapreduce/protocol.ts'
import { narratedMesosProtocol } from '../mesos/protocol.ts'
import { narratedQuorumProtocol } from '../quorum/protocol.ts'

export const NARRATED_LAYERS = {
  mapreduce: narratedMapReduceProtocol,
  mesos: narratedMesosProtocol,
  chord: narratedChordProtocol,
  quorum: narratedQuorumProtocol,
} as unknown as Readonly<Record<SubprotocolName, LabProtocol<unknown, unknown, unknown, unknown>>>

/** The store client runs one put for each word, so the timeline shows only how its gets proceed. */
const STORE_CLIENT_MILESTONES = ['getOk', 'getFailed', 'getUnavailable', 'getSloppy', 'getRetry']

/** Unwraps a fact, and finds the narration of the layer that reported it. */
function unwrap(wrapped: Fact, self: Address) {
  const { part: name, fact } = wrapped as SubprotocolFact
  const part = SUBPROTOCOLS_BY_NAME[name as SubprotocolName]
  const narration = NARRATED_LAYERS[name as SubprotocolName].narration?.facts
  return { part, narration, fact, node: part.toLocal(self) as Address }
}

/** Narrates each layer's facts as its own lab does, with the addresses and pseudocode lines of the whole stack. */
export const layerFactNarration: FactNarration = {
  describe(wrapped, self) {
    const { part, narration, fact, node } = unwrap(wrapped, self)
    return narration?.describe(fact, node).map((note) => toGlobalNote(part, note)) ?? []
  },
  mark(wrapped, self) {
    const { part, narration, fact, node } = unwrap(wrapped, self)
    const mark = narration?.mark(fact, node)
    // The timeline has no space for the milestones of all systems.
    if (part.name === 'mesos' && mark?.milestone && mark.milestone.kind !== 'markDead') return undefined
    if (node === STORE_CLIENT_ADDRESS && mark?.milestone && !STORE_CLIENT_MILESTONES.includes(mark.milestone.kind))
      return undefined
    // Chord's milestones would crowd the timeline of the whole stack.
    return part.name === 'chord' && mark?.milestone ? undefined : mark
  },
}
