import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatHopCount } from '../../../protocols/dht/lookupResults.ts'
import type { SystemLesson } from '../../system.ts'
import { createChordExercise } from '../chordExercise.ts'
import { runChordExercise } from '../exerciseScenario.ts'
import { countHopsAlongSuccessors, proposeLookup } from '../proposals.ts'
import type { PracticeRing } from '../ring.ts'
import { type ChordLookupAnswer, solveChordExercise } from '../solveExercise.ts'
import { readNodesOnRing } from '../typedIds.ts'
import { readLessonKey, requireNodes } from './lessonFields.ts'
import { writeLessonTexts } from './lessonScenario.ts'

export const lookupLesson: SystemLesson<PracticeRing> = {
  fields: { from: { label: 'Start at node', width: 100 }, key: { label: 'Look up key', width: 100 } },
  propose: proposeLookup,
  createScenario(system, fields) {
    const { rule: fingerRule = 'beforeKey' } = system
    if (fingerRule === 'successor')
      fields.refuse('rule', 'This lesson shows how fingers shorten a lookup. Let lookups follow a finger.')
    requireNodes(system, fields, fingerRule === 'atMostKey' ? 3 : 4, 'so that a finger can skip a node')
    const from = readNodesOnRing(fields, 'from', system, 1)[0] as DhtId
    const { ring, key } = readLessonKey(system, fields)
    const solution = solveChordExercise(createChordExercise(ring, { kind: 'lookup', from, key, fingerRule }))
    const { owner, hops } = solution.answer as ChordLookupAnswer
    const slowHops = countHopsAlongSuccessors(ring, from, key)
    if (hops.length >= slowHops)
      fields.refuse(
        'key',
        owner === from
          ? `Node ${from} owns key ${key}, so the lookup needs no finger. Choose another key.`
          : `This lookup takes ${formatHopCount(slowHops)} with or without fingers. Choose a key that is farther from node ${from}.`,
      )
    const { scenario } = runChordExercise(solution)
    const [fast, slow] = [formatHopCount(hops.length), formatHopCount(slowHops)]
    return {
      ...scenario,
      ...writeLessonTexts(ring, {
        title: `Node ${from} looks up key ${key}`,
        summary: `Each node forwards a lookup to the finger that gets closest to the key without passing it. The lookup therefore needs only ${fast}.`,
      }),
      beats: [
        ...scenario.beats.slice(0, -1),
        {
          ...scenario.beats.at(-1),
          claim: `Node [${owner}] owns key ${key}. The lookup took *${fast}*. With successors only, it would take ${slow}.`,
        },
      ],
    }
  },
}
