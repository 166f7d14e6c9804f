import { splitPastedList } from '../../engine/text/pastedList.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { replicaIndexToName } from '../../experiments/quorum/quorumPair.ts'
import {
  createQuorumSliderDocument,
  QUORUM_SLIDER_SCENARIO_NAME,
} from '../../experiments/quorum/sliders/sliderScenario.ts'
import { findLeastOverlappingQuorums } from '../../experiments/quorum/sliders/worstCase.ts'
import type { ProblemFieldReader } from '../definition.ts'
import type { SystemLesson } from '../system.ts'
import type { QuorumSystem } from './quorumSystem.ts'
import { parseReplicas } from './requestList.ts'

/** A write reaches one quorum, and a read asks another. The proposed quorums overlap as little as possible. */
export const quorumSlidersLesson: SystemLesson<QuorumSystem> = {
  fields: {
    writeQuorum: { label: 'Replicas that the write reaches', width: 220 },
    readQuorum: { label: 'Replicas that the read asks', width: 220 },
  },
  propose({ n, w, r }) {
    // With votes, W and R can exceed the number of replicas.
    const { write, read } = findLeastOverlappingQuorums({ n, w: Math.min(w, n), r: Math.min(r, n) })
    const format = (quorum: readonly number[]) => quorum.map(replicaIndexToName).join(', ')
    return { writeQuorum: format(write), readQuorum: format(read) }
  },
  createScenario(system, fields) {
    const { n, w, r, votes } = system
    if (votes) fields.refuse('votes', 'This lesson counts the replicas in each quorum, so remove the votes.')
    if (n < 2) fields.refuse('n', 'With 1 replica, a read cannot miss a write. Enter at least 2 replicas.')
    const write = readQuorum(fields, 'writeQuorum', system, 'w')
    const read = readQuorum(fields, 'readQuorum', system, 'r')
    // The lab shows its sliders for a run that is based on the built-in lesson.
    return {
      ...createQuorumSliderDocument({ n, w, r }, { write, read, lost: [] }),
      basedOn: QUORUM_SLIDER_SCENARIO_NAME,
    }
  },
}

/** Returns the indices of the replicas in a field, in ascending order. */
function readQuorum(fields: ProblemFieldReader, name: string, system: QuorumSystem, size: 'w' | 'r'): number[] {
  const advice = `Enter ${formatCount(system[size], 'replica')}, because ${size.toUpperCase()} = ${system[size]}.`
  const members = fields.read<string[]>(name, (text) => {
    const words = splitPastedList(text)
    return words.length === 0 ? { ok: true, value: [] } : parseReplicas(words, system)
  })
  if (members.length !== system[size]) fields.refuse(name, advice)
  return system.nodes.flatMap((node, i) => (members.includes(node) ? [i] : []))
}
