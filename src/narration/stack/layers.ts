import { isSubprotocolFact, type Subprotocol, type SubprotocolFact } from '../../engine/compose/protocolPart.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { StepNote } from '../../engine/record/stepNote.ts'
import type { FactNarrator, LabProtocol } from '../../engine/run/protocol.ts'
import { STORE_CLIENT_ADDRESS, SUBPROTOCOLS_BY_NAME, type SubprotocolName } from '../../protocols/stack/addresses.ts'
import { narratedChordProtocol } from '../chord/protocol.ts'
import { createFactNarration } from '../createFactNarration.ts'
import { narratedMapReduceProtocol } from '../mapreduce/protocol.ts'
import { narratedMesosProtocol } from '../mesos/protocol.ts'
import { narratedQuorumProtocol } from '../quorum/protocol.ts'
import { mapNoteNodesAndLineId } from './mapNoteNodesAndLineId.ts'
import { combinedSystemsMarks } from './milestones.ts'
import { combinedSystemsSentences } from './sentences.ts'

export const NARRATED_PROTOCOLS_BY_LAYER = {
  mapreduce: narratedMapReduceProtocol,
  mesos: narratedMesosProtocol,
  chord: narratedChordProtocol,
  quorum: narratedQuorumProtocol,
} as unknown as Readonly<Record<SubprotocolName, LabProtocol<unknown, unknown, unknown, unknown>>>

/**
 * The store client's milestones that appear on the timeline. Puts are left out, because there is one for every word.
 */
const STORE_CLIENT_MILESTONES = ['getOk', 'getFailed', 'getUnavailable', 'getSloppy', 'getRetry']

/** Narrates the facts of the code that connects the layers. */
const stackNarration = createFactNarration(combinedSystemsSentences, combinedSystemsMarks)

/** Finds the layer that reported a fact, and the narration that has a sentence for it. */
function unwrap({ part: name, fact }: SubprotocolFact, self: Address) {
  const part = SUBPROTOCOLS_BY_NAME[name as SubprotocolName]
  const narration =
    fact.kind in combinedSystemsSentences
      ? stackNarration
      : NARRATED_PROTOCOLS_BY_LAYER[name as SubprotocolName].narration?.facts
  return { part, narration, fact, node: part.toLocal(self) as Address }
}

/**
 * Narrates each layer's events with the sentences of that layer's own lab. Node addresses and pseudocode line ids are
 * converted to those of the combined simulation.
 */
export const stackLayersNarration: FactNarrator = {
  describe(reported, self) {
    if (!isSubprotocolFact(reported)) return stackNarration.describe(reported, self)
    const { part, narration, fact, node } = unwrap(reported, self)
    return narration?.describe(fact, node).map((note) => toGlobalNote(part, note)) ?? []
  },
  mark(reported, self) {
    if (!isSubprotocolFact(reported)) return stackNarration.mark(reported, self)
    const { part, narration, fact, node } = unwrap(reported, self)
    const mark = narration?.mark(fact, node)
    const kind = mark?.milestone?.kind
    return kind === undefined || narration === stackNarration || isOnTimeline(kind, part, node) ? mark : undefined
  },
}

/** The timeline has no space for the milestones of all layers, so it shows only the most important kinds. */
function isOnTimeline(kind: string, part: Subprotocol, node: Address): boolean {
  if (part.name === 'mesos') return kind === 'markDead'
  return node === STORE_CLIENT_ADDRESS ? STORE_CLIENT_MILESTONES.includes(kind) : part.name !== 'chord'
}

/** Converts the node names and the pseudocode line of a layer's note to those of the whole stack. */
const toGlobalNote = (part: Subprotocol, note: StepNote): StepNote =>
  mapNoteNodesAndLineId(
    note,
    (line) => `${part.name}/${line}`,
    (local) => ({ node: part.toGlobal(local), ...(part.labelOf && { label: part.labelOf(local) }) }),
  )
