// Runs the Chord lessons on random rings. Each sentence must match a pattern, whose numbers are checked against the run.
import { describe, expect, test } from 'vitest'
import { RandomStream } from '../../../src/engine/kernel/random.ts'
import { findStepNumbersOfKeySteps } from '../../../src/engine/record/keySteps.ts'
import { Recorder } from '../../../src/engine/record/recorder.ts'
import { findFailedResultChecks, resultSnapshotOfFrame } from '../../../src/engine/run/resultSnapshot.ts'
import { findCourseTopic } from '../../../src/labs/topics.ts'
import { narratedChordProtocol } from '../../../src/narration/chord/protocol.ts'
import { fillFields, type ProblemFieldTexts, readForm } from '../../../src/problems/definition.ts'
import { readProblemScenario } from '../../../src/problems/observedRun.ts'
import type { ScenarioDocument } from '../../../src/problems/system.ts'
import { loadSystemLessonForm, SYSTEM_LESSONS } from '../../../src/problems/systemLessons.ts'
import { type LessonMoment, listFalseSentences } from './chordLessonSentences.ts'

const LESSONS = findCourseTopic('chord')?.lessons ?? []
const RINGS_PER_LESSON = 40
const ISSUE_RING = { m: '7', nodes: 'N10, N37, N41, N70, N93, N118', keys: 'K39, K100', firstFinger: '1' }

async function runLesson(name: string, typed: ProblemFieldTexts) {
  const form = await loadSystemLessonForm(SYSTEM_LESSONS[name])
  return readForm(form, fillFields(form, typed))
}

/** Half of the rings also get a random choice in place of the proposal. */
function drawTexts(seed: number): ProblemFieldTexts {
  const random = new RandomStream(seed, 'workload')
  const below = (limit: number) => Math.floor(random.float() * limit)
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)]
  const bits = pick([3, 4, 5, 6, 7, 10, 32])
  const drawIds = (count: number) => [...new Set(Array.from({ length: count }, () => below(2 ** bits)))]
  const nodes = drawIds(2 + below(11))
  const [nodePrefix, keyPrefix] = pick([
    ['', ''],
    ['N', 'K'],
  ])
  const [node, id] = [String(pick(nodes)), String(below(2 ** bits))]
  const count = String(2 + below(3))
  return {
    m: String(bits),
    nodes: nodes.map((other) => nodePrefix + other).join(', '),
    keys: drawIds(below(9))
      .map((key) => keyPrefix + key)
      .join(', '),
    firstFinger: pick(['0', '1']),
    rule: pick(['beforeKey', 'beforeKey', 'atMostKey', 'successor']),
    ...(seed % 2 === 0 && { node, from: node, fails: node, key: id, joins: id, k: count, replicas: count }),
  }
}

function expectTrueSentences(document: ScenarioDocument, context: string): void {
  const scenario = readProblemScenario(narratedChordProtocol, document)
  const recorder = new Recorder(narratedChordProtocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const { recording } = recorder
  const keySteps = scenario.beats ?? []
  const steps = findStepNumbersOfKeySteps(recording, keySteps, true) as number[]
  expect(steps, context).toEqual([...new Set(steps)].toSorted((a, b) => a - b))
  expect([steps[0], steps.at(-1)], context).toEqual([0, recording.length])
  const resultAt = (step: number) => resultSnapshotOfFrame(narratedChordProtocol, recording.frame(step))
  const momentAt = (step: number) =>
    ({
      scenario,
      start: resultAt(0),
      before: resultAt(Math.max(0, step - 1)),
      now: resultAt(step),
      end: resultAt(recording.length),
    }) as LessonMoment
  const errors = [
    ...listFalseSentences([scenario.title, scenario.summary], momentAt(recording.length)),
    ...keySteps.flatMap(({ claim, label = '', question = '', check }, i) => [
      ...findFailedResultChecks(check, resultAt(steps[i])),
      ...listFalseSentences([claim, question], momentAt(steps[i])),
      // A label repeats numbers of its headline.
      ...(/^(Hop \d+|\d replicas)$/.test(label) ? listFalseSentences([label], momentAt(steps[i])) : []),
      ...(/^(Hop|\d)/.test(label) ? [] : (label.match(/\d+/g) ?? [])).filter(
        (id) => !claim.match(/\d+/g)?.includes(id),
      ),
    ]),
  ]
  expect(errors, context).toEqual([])
}

describe.each(LESSONS)('%s', (name) => {
  test('every number in its sentences is true of its run on a random ring', { tags: ['slow'] }, async () => {
    let accepted = 0
    for (let seed = 1; seed <= RINGS_PER_LESSON; seed++) {
      const texts = drawTexts(seed)
      const { value, field, error } = await runLesson(name, texts)
      const context = JSON.stringify(texts)
      // A refusal names its field. Any other error is a defect.
      if (value === undefined) expect(field, `${error} ${context}`).toBeDefined()
      else {
        expectTrueSentences(value, context)
        accepted++
      }
    }
    expect(accepted).toBeGreaterThan(RINGS_PER_LESSON / 4)
  })

  test('its proposal runs on a lecturer’s ring, and keeps the notation and the values', async () => {
    const { value } = await runLesson(name, ISSUE_RING)
    expect(value).toMatchObject({
      title: expect.stringMatching(/ode N\d+/),
      config: { bits: 7, firstFinger: 1, notation: { nodePrefix: 'N', keyPrefix: 'K' } },
      own_lesson: { name, values: ISSUE_RING },
    })
    expectTrueSentences(value as ScenarioDocument, name)
  })

  test('it refuses a single node, and says why', async () => {
    expect(await runLesson(name, { m: '5', nodes: '7' })).toEqual({
      field: 'nodes',
      error: expect.stringMatching(/^Enter at least \d nodes, (so that|because) /),
    })
  })
})

test.each([
  ['chord-fingers-80', { nodes: '1, 100, 110', node: '1' }, 'reach only its successor, node 100'],
  ['chord-lookup-54', { rule: 'successor' }, 'Let lookups follow a finger'],
  ['chord-lookup-54', { from: '37', key: '39' }, 'takes 1 hop with or without fingers'],
  ['chord-lookup-54', { from: '41', key: '39' }, 'Node 41 owns key 39'],
  ['chord-join-50', { joins: '37' }, 'Node 37 is already in the ring'],
  ['chord-join-50', { m: '3', nodes: '0 1 2 3 4 5 6 7', keys: '' }, 'Every identifier has a node'],
  ['chord-successor-lists', { nodes: '1 2 3 4', k: '3' }, 'at least 5 nodes'],
  ['chord-replicas-15', { nodes: '1 2 3', replicas: '3' }, 'at least 4 nodes'],
])('%s refuses %j', async (name, texts, reason) => {
  expect((await runLesson(name, { ...ISSUE_RING, ...texts })).error).toContain(reason)
})
