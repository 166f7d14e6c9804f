import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../../src/engine/record/keySteps.ts'
import { quorumBeliefs } from '../../../../src/labs/quorum/beliefs/clientBeliefs.ts'
import { checkBeliefs } from '../../../../src/scene/beliefs.ts'
import { buildRandomSystem, buildSystem, crash, OPENING_STEPS, READ, recover, WRITE } from './builtSystem.ts'
import { recordQuorumRun } from './support.ts'

const rowsOf = (frame, client = quorumBeliefs.findMainNode(frame)) =>
  checkBeliefs(quorumBeliefs, frame, client).tables.flatMap(({ rows }) => rows)
const cardOf = (frame, client?: string) => Object.fromEntries(rowsOf(frame, client).map((row) => [row.subject, row]))
const framesOf = ({ recording }) => range(recording.length + 1).map((step) => recording.frame(step))

test('the CAP lesson shows bob waiting for the other side with an old count', () => {
  const { scenario, recording } = recordQuorumRun('quorum-cap-stock')
  const index = scenario.beats.findIndex(({ show }) => show?.beliefs)
  const frame = recording.frame(findStepNumbersOfKeySteps(recording, scenario.beats, true)[index])
  expect(quorumBeliefs.findMainNode(frame)).toBe('bob')
  expect(frame.now_us).toBe(60_000)
  expect(cardOf(frame)).toMatchObject({
    Read: {
      believed: 'waits for N1, N2 and N3',
      truth: 'N1, N2 and N3 are unreachable',
      correction: 'the timeout',
      timeout: { start_us: 40_000, due_us: 240_000 },
    },
    'Newest version': {
      believed: '5',
      truth: 'the write of 4 has succeeded',
      correction: 'a read that reaches one of N1, N2 and N3',
    },
    Replies: { believed: '5 from N4 and N5' },
  })
})

test('no belief is wrong while the right reply is in flight', () => {
  const built = buildSystem([crash('N1'), WRITE, recover('N1'), READ])
  const cards = framesOf(built).map((frame) => cardOf(frame, 'reader'))
  const secondRead = cards.slice(built.gestures.at(-1).step)
  expect(secondRead.map((card) => card['Newest version'].believed)).toContain('v1')
  expect(secondRead.flatMap(Object.values).filter(({ truth }) => truth)).toEqual([])
})

test('a crash during a write makes the wait wrong, unless the acknowledgment has left', () => {
  const statusAfterCrashAt = (at_step: number) =>
    cardOf(buildSystem([{ ...crash('N1'), at_step }]).recording.frame(at_step + 1)).Write
  expect(statusAfterCrashAt(1)).toMatchObject({ truth: 'N1 has crashed', correction: 'a quorum of other replies' })
  expect(statusAfterCrashAt(2)).toMatchObject({ believed: 'waits for N1, N2 and N3', truth: undefined })
})

test('a replica that recovers too late has lost the request', () => {
  const at_step = OPENING_STEPS + 6
  const { recording } = buildSystem([crash('N1'), WRITE, { ...recover('N1'), at_step }], { w: 3 })
  expect(cardOf(recording.frame(at_step + 1)).Write).toMatchObject({
    truth: 'the request to N1 got lost',
    correction: 'the timeout',
  })
})

test('a stale read keeps its old version although a newer response comes late', () => {
  const { end } = buildSystem([crash('N1'), WRITE, recover('N1'), READ], { r: 1 })
  expect(cardOf(end)).toMatchObject({
    'Newest version': { believed: 'v1', truth: 'the write of v2 has succeeded' },
    Replies: { believed: 'v1 from N1, v2 (not needed) from N2 and N3' },
  })
})

test('a write that clock skew has discarded is still the latest write', () => {
  const { end } = buildSystem([{ do: 'clockSkew', node: 'writer', ms: -50 }, WRITE, READ])
  expect(cardOf(end)['Newest version']).toMatchObject({ believed: 'v1', truth: 'the write of v2 has succeeded' })
})

test('a client waits for the leader that it knows', () => {
  const { recording, gestures } = buildSystem([crash('N1'), READ], { scheme: 'leader' })
  expect(cardOf(recording.frame(gestures[1].step)).Read).toMatchObject({
    believed: 'waits for the leader N1',
    truth: 'N1 has crashed',
    correction: 'the timeout and a retry',
  })
})

test('in random runs, a bar ends when its timeout fires, and every wrong belief has a correction', () => {
  let timeouts = 0
  for (const frame of range(180).map(buildRandomSystem).flatMap(framesOf)) {
    for (const { truth, correction } of rowsOf(frame)) expect(correction === undefined).toBe(truth === undefined)
    const next = frame.recording.step(frame.cursor + 1)
    if (next?.kind !== 'timer' || next.input.do !== undefined) continue
    const bars = rowsOf(frame, next.node).flatMap(({ timeout }) => timeout ?? [])
    expect(bars).toContainEqual({ start_us: next.time_us - 1_000_000, due_us: next.time_us })
    timeouts++
  }
  expect(timeouts).toBeGreaterThan(20)
})
