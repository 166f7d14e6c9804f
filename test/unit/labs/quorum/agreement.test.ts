import { describe, expect, test } from 'vitest'
import { toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { displayedOperationsAt } from '../../../../src/labs/quorum/model/displayedOperations.ts'
import {
  checkQuorumOverlap,
  formatOverlapOutcome,
  replicationGuaranteeOf,
} from '../../../../src/labs/quorum/model/guarantee.ts'
import { listConditionsForFreshReads } from '../../../../src/labs/quorum/model/stalenessText.ts'
import {
  formatQuorumViolationLabel,
  getOrdinalsOfViolatingReads,
} from '../../../../src/labs/quorum/model/violationText.ts'
import { probabilityOfDisjointQuorums } from '../../../../src/protocols/quorum/combinatorics.ts'
import { versionWrittenByPut } from '../../../../src/protocols/quorum/invariants/checkOperation.ts'
import { quorumProperties } from '../../../../src/protocols/quorum/invariants/properties.ts'
import { withQuorumConfig, withReplicaCount } from '../../../../src/protocols/quorum/scenarioEdits.ts'
import { hasVersionOrNewer, isSamePut } from '../../../../src/protocols/quorum/versions.ts'
import { publicScenario, publicScenarioNames, read } from '../../../support/scenarios.ts'
import { recordedQuorum } from '../../protocols/quorum/support.ts'
import { layOutQuorumFrame, slowUnless } from './support.ts'

const upTo = (max) => Array.from({ length: max }, (_, i) => i + 1)

/**
 * Returns variants of a scenario: every W and every R, one replica fewer and one more, and the policies that affect
 * gets.
 */
const variantsOf = (old) => [
  ...[-1, 1].map((more) => withReplicaCount(old, Math.max(1, old.config.n + more))),
  ...upTo(old.config.n).flatMap((size) => [withQuorumConfig(old, { w: size }), withQuorumConfig(old, { r: size })]),
  ...['asyncRepair', 'writeBack'].map((policy) => withQuorumConfig(old, { read: policy })),
  withQuorumConfig(old, { versions: 'vectorClock' }),
]

const verdictOf = (frame, name) =>
  frame.verdicts[quorumProperties.properties.findIndex((property) => property.name === name)]

/**
 * Checks each replica's label, and the highlighted overlap of the quorums, against the replica's stored value and
 * reply.
 */
function compareReplicas(frame, { put, get }, { replicas, overlaps }, judgement) {
  if (judgement === undefined) return
  const returned = returnStep(frame, get.id)
  for (const { name, look, lines, age, readStatus, missed, at } of replicas) {
    const answer = get.answers.find(({ from }) => from === name)
    const copyAt = (step) => frame.recording.frame(step).state(name)?.copies?.[get.key]
    if (missed) {
      expect(judgement.fresh).toBe(false)
      expect(hasVersionOrNewer(copyAt(returned), judgement.newest), `${name} is ${readStatus}`).toBe(true)
    }
    const now = copyAt(frame.cursor)
    if (answer !== undefined && look === 'value' && lines.length === 1 && age === 'current' && !readStatus)
      expect(hasVersionOrNewer(answer.copy, now.version), `${name} is new`).toBe(true)
    const isTinted = overlaps.some(({ x, width }) => x < at.x && at.x < x + width)
    if (isTinted && now !== undefined)
      expect(hasVersionOrNewer(answer.copy, put.version), `${name} is tinted`).toBe(true)
  }
}

/** Returns the step at which an operation returned. */
function returnStep({ recording, operations }, id) {
  const { returned_us } = operations[id - 1]
  return recording.steps.find(
    ({ time_us, index }) => time_us === returned_us && recording.frame(index).operations[id - 1]?.result !== undefined,
  ).index
}

/** Checks the figure and the text of a frame against the engine's state. */
function compare(scenario, frame) {
  const { n, w, r } = scenario.config
  const { put, get } = displayedOperationsAt(frame)
  const marks = layOutQuorumFrame(scenario, frame)
  for (const { kind, members: names, need: needed } of marks.regions) {
    const members = names.length
    const [operation, size] = kind === 'write' ? [put, w] : [get, r]
    expect(needed).toBe(size)
    const result = frame.operations[operation.id - 1].result
    // A quorum is complete exactly when its operation has received enough replies.
    if (result?.status === 'ok' && members >= needed)
      expect((kind === 'write' ? result.acks : result.answers).length).toBeGreaterThanOrEqual(size)
    if (result?.status === 'failed') expect(members).toBeLessThan(needed)
  }
  const judgement = get && frame.operations[get.id - 1].judgement?.get
  compareReplicas(frame, { put, get }, marks, judgement)
  const { kept } = replicationGuaranteeOf(scenario.config)
  expect(probabilityOfDisjointQuorums(n, w, r) === 0).toBe(kept)
  if (kept && listConditionsForFreshReads(scenario).length === 0)
    expect(verdictOf(frame, 'SetsOverlap').holds !== false || verdictOf(frame, 'SetsOverlap').isUndecided).toBeTruthy()
  // The overlap guarantee does not cover a put that too few replicas acknowledged.
  const putEnded = put && frame.operations[put.id - 1].result
  if (kept && putEnded)
    expect(checkQuorumOverlap(frame, { put, get }, kept) === undefined).toBe(putEnded.status === 'ok')
  if (judgement === undefined) return
  const isDrawn =
    put && judgement.newest && isSamePut(versionWrittenByPut(frame.operations[put.id - 1]), judgement.newest)
  if (isDrawn && marks.regions.length === 2) expect(marks.overlaps.length > 0).toBe(judgement.overlaps)
  const gets = frame.operations.filter(({ description }) => description.do === 'get')
  const position = gets.findIndex(({ id }) => id === get.id) + 1
  const met = checkQuorumOverlap(frame, { put, get }, kept)
  if (met !== undefined && !kept) expect(met.kind === 'overlap').toBe(judgement.overlaps)
  for (const [name, isRight] of [
    ['SetsOverlap', judgement.overlaps],
    ['FreshReads', judgement.fresh],
  ]) {
    expect(getOrdinalsOfViolatingReads(name, frame).includes(position)).toBe(!isRight)
  }
}

/** The leader and unordered schemes have no quorums. */
const names = publicScenarioNames.filter(
  (name) => name.startsWith('quorum-') && publicScenario(name).config.scheme === 'quorum',
)

const RETURNS = ['putOk', 'putOkBelowQuorum', 'putFailed', 'getOk', 'getFailed']

describe('the figure, verdicts and narration agree with the engine for any slider values', () => {
  for (const name of names)
    test(name, slowUnless(name, 'quorum-stale-read'), () => {
      let returns = 0
      for (const variant of variantsOf(publicScenario(name))) {
        const scenario = read(toScenarioDocument(variant))
        const recording = recordedQuorum(scenario)
        const { n, w, r } = scenario.config
        // Check the steps at which operations return, where the figure changes most, and the last step.
        const steps = recording.milestones.flatMap(({ step, kind }) => (RETURNS.includes(kind) ? step : []))
        returns += steps.length
        for (const step of new Set([...steps, recording.length])) {
          try {
            compare(scenario, recording.frame(step))
          } catch (error) {
            error.message = `N ${n} W ${w} R ${r} ${scenario.config.read} ${scenario.config.versions}, step ${step}: ${error.message}`
            throw error
          }
        }
      }
      expect(returns > 0).toBe(publicScenario(name).actions.some((action) => ['put', 'get'].includes(action.do)))
    })
})

test('the stale gets of a run are named by their positions', () => {
  const recording = recordedQuorum(publicScenario('quorum-stale-read'))
  const frame = recording.frame(recording.length)
  expect(getOrdinalsOfViolatingReads('FreshReads', frame)).toEqual([1, 2])
  expect(formatQuorumViolationLabel('FreshReads', frame, [])).toBe('2 reads are stale')
})

test('each outcome of two quorums has a sentence', () => {
  const kinds = ['putNotOk', 'overlap', 'disjointButFresh', 'disjoint']
  const texts = kinds.map((kind) => formatOverlapOutcome({ kind, value: 'v2', replies: [{ from: 'N3' }] }))
  expect(new Set(texts).size).toBe(kinds.length)
  expect(texts).toMatchInlineSnapshot(`
    [
      "W + R > N covers only successful writes, and the write of v2 failed.",
      "W + R ≤ N, but this time the quorums happen to overlap in N3.",
      "The quorums do not overlap, but N3 got the value v2 before responding.",
      "W + R ≤ N: this read quorum does not overlap the write quorum that stored v2.",
    ]
  `)
})
