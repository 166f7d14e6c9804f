import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { doAllResultChecksPass, resultSnapshotOfFrame } from '../../../src/engine/run/resultSnapshot.ts'
import { formatReplicaNames } from '../../../src/narration/quorum/phrases.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { locateKeySteps } from '../../../src/narration/story/keyStepClaims.ts'
import { fillFields, type ProblemFieldTexts, readForm } from '../../../src/problems/definition.ts'
import { loadSystemLessonForm, SYSTEM_LESSONS } from '../../../src/problems/systemLessons.ts'
import { read, recorded } from '../../support/scenarios.ts'

const form = await loadSystemLessonForm(SYSTEM_LESSONS['quorum-sliders'])
const enter = (typed: ProblemFieldTexts) => readForm(form, fillFields(form, typed))

const choices = fc.integer({ min: 2, max: 25 }).chain((n) => {
  const quorum = fc.shuffledSubarray(
    Array.from({ length: n }, (_, i) => `N${i + 1}`),
    { minLength: 1 },
  )
  return fc.record({ n: fc.constant(n), writeQuorum: quorum, readQuorum: quorum, isProposed: fc.boolean() })
})

const listNumbers = (text: string): number[] => text.match(/\d+/g)?.map(Number) ?? []

test('every number in the sentences of the lesson is that of its run', { tags: ['slow'] }, async () => {
  const protocol = getLoadedProtocol('quorum')
  const property = fc.property(choices, ({ n, writeQuorum, readQuorum, isProposed }) => {
    const sizes = { n: `${n}`, w: `${writeQuorum.length}`, r: `${readQuorum.length}` }
    const chosen = { writeQuorum: writeQuorum.join(', '), readQuorum: readQuorum.join(' ') }
    const scenario = read(enter({ ...sizes, ...(!isProposed && chosen) }).value)
    const recording = recorded(protocol, scenario)
    const factsAt = (step: number) => resultSnapshotOfFrame(protocol, recording.frame(step))
    const passed = locateKeySteps(recording, scenario.beats, true).filter(({ definition, step }) =>
      doAllResultChecksPass(definition, factsAt(step)),
    )
    expect(passed).toHaveLength(scenario.beats.length)

    const { operations, replicas } = factsAt(recording.length)
    const [first, put, get] = operations
    const asked: string[] = get.answers.map(({ from }) => from)
    const shared = asked.filter((name) => put.acks.includes(name))
    const [w, r] = [put.acks.length, asked.length]
    expect([Object.keys(replicas[put.key]).length, w, r]).toEqual([n, writeQuorum.length, readQuorum.length])
    const isWorstCase = shared.length === Math.max(0, w + r - n)
    if (isProposed) expect(isWorstCase).toBe(true)
    else expect([new Set(put.acks), new Set(asked)]).toEqual([new Set(writeQuorum), new Set(readQuorum)])
    expect(scenario.beats.map(({ claim }) => listNumbers(claim))).toEqual(
      [
        [put.key, n, w, r],
        [first.value],
        [put.value, w],
        [formatReplicaNames(put.acks), put.value],
        [formatReplicaNames(asked), isWorstCase ? put.value : ''],
        [get.value, get.outcome === 'stale' ? put.value : formatReplicaNames(shared)],
      ].map((values) => listNumbers(values.join(' '))),
    )
  })
  await fc.assert(property, { seed: 120, numRuns: 40 })
})

test.each([
  [{ n: '1' }, 'n'],
  [{ votes: '3, 1, 1' }, 'votes'],
  [{ n: '3', writeQuorum: 'N1' }, 'writeQuorum'],
  [{ n: '3', readQuorum: 'N1, N4' }, 'readQuorum'],
])('the lesson refuses %o, and names the field', (typed, field) => {
  expect(enter(typed)).toMatchObject({ field })
})
