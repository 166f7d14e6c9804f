/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import type { Frame } from '../../../../src/engine/record/frame.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { layOutQuorumShapes } from '../../../../src/labs/quorum/layout/quorumShapes.ts'
import { layOutQuorumStage } from '../../../../src/labs/quorum/layout/stageLayout.ts'
import {
  displayedOperationsAt,
  latestVersionsOfKey,
  readQuorumOf,
  replicaFreshnessOf,
  writeQuorumOf,
} from '../../../../src/labs/quorum/model/displayedOperations.ts'
import { getInitiallyDisplayedKey, quorumParticipantsOf } from '../../../../src/labs/quorum/model/participants.ts'
import type { QuorumConfig } from '../../../../src/protocols/quorum/config.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { pointOnCurve } from '../../../../src/scene/graphics/geometry.ts'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'
import { get, put, quorumScenario, recordedQuorum } from '../../protocols/quorum/support.ts'
import { slowUnless } from './support.ts'

const quorumNames = publicScenarioNames.filter((name) => name.startsWith('quorum-'))

const TOGGLES = { sets: true, ways: true }

/** Returns the layout and shapes of a frame on a stage of the given size. */
function layOutFrame(scenario: Scenario, frame: Frame<unknown>, width = 1008, height = 390) {
  const config = scenario.config as QuorumConfig
  const found = displayedOperationsAt(frame)
  const shown = { ...found, key: found.key ?? getInitiallyDisplayedKey(config, scenario.actions) }
  const cast = quorumParticipantsOf(frame, config, scenario.actions, shown.key)
  const layout = layOutQuorumStage(cast, width, height, 1)
  return {
    marks: layOutQuorumShapes(
      { frame, focus: getDisplayedStepDetails(frame), shown, cast, layout, selected: undefined },
      TOGGLES,
    ),
    layout,
    shown,
  }
}

const at = (name: string, cursor: number) => {
  const scenario = publicScenario(name)
  return { scenario, frame: recordedQuorum(scenario).frame(cursor) }
}

describe('the put and the get in the figure', () => {
  test('with W = R = 3, after the second reply, the figure shows the quorums, replica ages and arrows', () => {
    const { scenario, frame } = at('quorum-put-at-3-get-at-3', 28)
    const { marks, shown } = layOutFrame(scenario, frame)
    expect([writeQuorumOf(shown.put), readQuorumOf(shown.get)]).toEqual([
      ['N1', 'N2', 'N3'],
      ['N5', 'N4', 'N3'],
    ])
    expect(marks.replicas.map(({ name, value, look, age }) => [name, value, look, age])).toEqual([
      ['N1', 'v2', 'value', 'current'],
      ['N2', 'v2', 'down', 'current'],
      ['N3', 'v2', 'value', 'current'],
      ['N4', 'v1', 'value', 'old'],
      ['N5', 'NIL', 'nil', 'missing'],
    ])
    expect(marks.sets).toMatchObject([
      { kind: 'write', members: 3, needed: 3 },
      { kind: 'read', members: 3, needed: 3 },
    ])
    expect(marks.overlaps).toHaveLength(1)
    const lost = marks.pastMessages.filter(({ tone }) => tone === 'lost')
    const acked = marks.pastMessages.filter(({ reply, label }) => reply === 'acked' && label.length > 1)
    expect([lost.length, acked.length]).toEqual([2, 3])
    expect(marks.messages.map(({ label, tone }) => [label, tone])).toEqual([['v2', 'next']])
    expect(marks.boxes.map(({ name, outcome }) => [name, outcome !== ''])).toEqual([
      ['writer', true],
      ['reader', false],
    ])
    expect({
      replicas: marks.replicas.map(({ word }) => word),
      labels: [...marks.sets, ...lost, ...acked].map(({ label }) => label),
      clients: marks.boxes.flatMap(({ call, outcome }) => [call, outcome]),
    }).toMatchInlineSnapshot(`
      {
        "clients": [
          "put(k14, v2)",
          "ok",
          "get(k14)",
          "",
        ],
        "labels": [
          "Write quorum, W = 3",
          "Read quorum, R = 3",
          "v2 lost",
          "v2 lost",
          "✓ acked",
          "✓ acked",
          "✓ acked",
        ],
        "replicas": [
          "new",
          "down",
          "new",
          "old",
          "no value",
        ],
      }
    `)
  })

  test('the step that changes a replica shows the old and the new value', () => {
    const { scenario, frame } = at('quorum-put-k14', 3)
    const changed = layOutFrame(scenario, frame).marks.replicas.filter(({ before }) => before !== undefined)
    expect(changed.map(({ name, before, value }) => [name, before, value])).toEqual([['N1', 'NIL', 'V14']])
  })

  test('a refusal is shown first at the replica and later on its arrow', () => {
    const first = at('quorum-put-k14', 1)
    const marks = layOutFrame(first.scenario, first.frame).marks
    expect(marks.replicas.filter(({ refuses }) => refuses).map(({ name }) => name)).toEqual(['N3'])
    const last = at('quorum-put-k14', 8)
    const { pastMessages } = layOutFrame(last.scenario, last.frame).marks
    expect(pastMessages.map(({ reply }) => reply)).toEqual(['acked', 'refused', 'acked'])
    expect(pastMessages.map(({ label }) => label)).toMatchInlineSnapshot(`
      [
        "✓ acked",
        "✕ refused",
        "✓ acked",
      ]
    `)
  })

  test('if a client puts and then gets, its arrows are labeled for the get', () => {
    const own = quorumScenario([put('V14'), get(undefined, { client: 'writer', at_ms: 100 })])
    const recording = recordedQuorum(own)
    const before = recording.steps.findIndex(({ time_us }) => time_us >= 100_000)
    const labeled = (cursor: number) =>
      layOutFrame(own, recording.frame(cursor)).marks.pastMessages.filter(({ label }) => label !== '')
    expect(labeled(before).map(({ reply }) => reply)).toContain('acked')
    expect(new Set(labeled(recording.length).map(({ label }) => label))).toEqual(new Set(['V14']))
  })

  test('a get from before the put is not shown beside the put', () => {
    const scenario = quorumScenario([get(), put('V14')])
    const recording = recordedQuorum(scenario)
    expect(displayedOperationsAt(recording.frame(recording.length)).get).toBeUndefined()
    expect(displayedOperationsAt(recording.frame(1)).get?.client).toBe('reader')
  })

  test('a late acknowledgment is shown with its own put, even if another put has begun', () => {
    const scenario = quorumScenario([put('old'), put('new', { at_ms: 15 })], { config: { w: 1 } })
    const recording = recordedQuorum(scenario)
    const values = recording.steps.map((step) => [
      step.time_us,
      displayedOperationsAt(recording.frame(step.index)).put?.value,
    ])
    expect(values).toContainEqual([20_000, 'old'])
    expect(values.at(-1)).toEqual([35_000, 'new'])
  })

  test('a replica without a value is missing only if the key has been written', () => {
    const { frame } = at('quorum-put-at-3-get-at-3', 28)
    const latest = latestVersionsOfKey(frame, 'k14')
    expect(latest).toMatchObject([{ seq: 2 }])
    expect(replicaFreshnessOf(undefined, latest)).toEqual({ kind: 'missing' })
    expect(replicaFreshnessOf(undefined, [])).toBeUndefined()
  })
})

describe('layout', () => {
  const sizes = [
    [1008, 390],
    [664, 300],
    [390, 470],
    [844, 250],
  ] as const

  test('on a phone, a call that does not fit in its box shows only its name', () => {
    const { scenario, frame } = at('quorum-cap-stock', 22)
    const { marks } = layOutFrame(scenario, frame, 390, 400)
    const bob = marks.boxes.find(({ name }) => name === 'bob')
    expect(bob?.width).toBeLessThan(140)
    expect(bob?.call).toBe('get')
  })

  test('messages with crossing paths are placed apart, and each keeps its label', () => {
    const { scenario, frame } = at('quorum-order-lost', 3)
    for (const [width, height] of sizes.slice(0, 2)) {
      const { messages } = layOutFrame(scenario, frame, width, height).marks
      expect(messages.map(({ small }) => small)).toEqual(Array(6).fill(false))
      const places = messages.map(({ curve, rest }) => pointOnCurve(curve, rest))
      for (const [i, a] of places.entries())
        for (const b of places.slice(i + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(28)
    }
  })

  for (const name of quorumNames)
    test(
      `${name}: at every size and step, circles and boxes are on the stage and do not overlap`,
      slowUnless(name, 'quorum-put-k14'),
      () => {
        const scenario = publicScenario(name)
        const recording = recordedQuorum(scenario)
        for (const [width, height] of sizes) {
          for (let cursor = 0; cursor <= recording.length; cursor++) {
            const { marks, layout } = layOutFrame(scenario, recording.frame(cursor), width, height)
            const circles = marks.replicas.map(({ at: { x, y }, radius }) => ({ x, y, radius }))
            circles.forEach((a, i) => {
              expect(a.x - a.radius).toBeGreaterThanOrEqual(0)
              expect(a.x + a.radius).toBeLessThanOrEqual(width)
              for (const b of circles.slice(i + 1))
                expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(a.radius + b.radius)
              for (const box of marks.boxes) expect(Math.abs(a.y - box.at.y)).toBeGreaterThan(a.radius + box.height / 2)
            })
            for (const message of marks.messages) {
              const position = pointOnCurve(message.curve, message.rest)
              expect(position.y).toBeGreaterThan(0)
              expect(position.y).toBeLessThan(height)
            }
            expect(layout.positions.size).toBe(marks.replicas.length)
          }
        }
      },
    )

  test('on short stages, messages cover neither the client boxes nor the quorum outlines', () => {
    const scenario = publicScenario('quorum-put-at-3-get-at-3')
    const recording = recordedQuorum(scenario)
    const CAPSULE = 28
    // The stages for windows of 960 x 700, 1024 x 768 and 900 x 700, and for a phone in landscape.
    for (const [width, height] of [
      [600, 268],
      [664, 336],
      [540, 268],
      [506, 286],
    ] as const) {
      for (let cursor = 0; cursor <= recording.length; cursor++) {
        const { marks } = layOutFrame(scenario, recording.frame(cursor), width, height)
        for (const message of marks.messages.filter(({ small }) => !small)) {
          const { x, y } = pointOnCurve(message.curve, message.rest)
          const lines = [
            ...marks.boxes.map(({ at, height: high }) => at.y + (at.y < y ? high : -high) / 2),
            ...marks.sets.flatMap(({ left, right, top, bottom }) => (x > left && x < right ? [top, bottom] : [])),
          ]
          for (const line of lines)
            expect(Math.abs(line - y), `${message.label}, step ${cursor}, ${width} x ${height}`).toBeGreaterThanOrEqual(
              CAPSULE / 2,
            )
        }
      }
    }
  })

  for (const name of quorumNames)
    test(`${name}: no message or arrow label covers the label of a quorum`, slowUnless(name, 'quorum-put-k14'), () => {
      const scenario = publicScenario(name)
      const recording = recordedQuorum(scenario)
      let labels = 0
      // Windows of 960 x 700, 1280 x 720 and 1366 x 625 give the shortest stages.
      for (const [width, height] of [...sizes, [600, 246], [850, 270], [950, 217]] as const) {
        for (let cursor = 0; cursor <= recording.length; cursor++) {
          const { marks } = layOutFrame(scenario, recording.frame(cursor), width, height)
          for (const { label, labelAt, needed } of marks.sets) {
            labels++
            const half = (label.length * 7.4) / 2
            const [left, right] = [-half, half]
            expect(label).toContain(String(needed))
            for (const message of marks.messages) {
              const { x, y } = pointOnCurve(message.curve, message.rest)
              const [wide, high] = message.small ? [10, 10] : [message.width, 28]
              const isClear = Math.abs(x - labelAt.x) >= half + wide / 2 || Math.abs(y - labelAt.y) >= 6 + high / 2
              expect(isClear, `${message.label} on ${label}, step ${cursor}, ${width} x ${height}`).toBe(true)
            }
            for (const arrow of marks.pastMessages.filter((message) => message.label.length > 1)) {
              const wide = arrow.label.length * 8.2
              const start = arrow.labelAt.x + (arrow.tone === 'lost' ? 13 : -wide / 2)
              const isBeside = start > labelAt.x + right || start + wide < labelAt.x + left
              const isClear = isBeside || Math.abs(arrow.labelAt.y - labelAt.y) >= 14
              expect(isClear, `${arrow.label} on ${label}, step ${cursor}, ${width} x ${height}`).toBe(true)
            }
          }
        }
      }
      expect(labels > 0).toBe(recording.operationRecords.length > 0)
    })

  test.each(quorumNames)('%s: no node moves between steps, even during a network partition', (name) => {
    const scenario = publicScenario(name)
    const recording = recordedQuorum(scenario)
    const places = Array.from({ length: recording.length + 1 }, (_, cursor) => {
      const { positions, boxes, radius } = layOutFrame(scenario, recording.frame(cursor)).layout
      return JSON.stringify([...positions, ...boxes, radius])
    })
    expect(new Set(places).size).toBe(1)
  })

  test('fifty replicas are laid out in rows, and quorum members are marked with rings', () => {
    const nodes = Array.from({ length: 50 }, (_, i) => `N${i + 1}`)
    const scenario = quorumScenario([put('V14')], { config: { nodes, n: 50, w: 20, r: 20, placement: {} } })
    const recording = recordedQuorum(scenario)
    const { marks, layout } = layOutFrame(scenario, recording.frame(recording.length))
    expect(layout.dense).toBe(true)
    expect(new Set(marks.replicas.map(({ at: { y } }) => Math.round(y))).size).toBeGreaterThan(1)
    expect(marks.replicas.filter(({ rings }) => rings.includes('write'))).toHaveLength(20)
    expect(marks.sets).toEqual([])
  })

  test.each([...sizes, [824, 360], [888, 330]] as const)(
    'with fifty replicas at %i x %i, names stay above the next row and the reader',
    (width, height) => {
      const names = Array.from({ length: 50 }, (_, i) => `N${i + 1}`)
      const cast = {
        replicas: names,
        order: names,
        others: [],
        top: ['writer'],
        bottom: ['reader'],
        hasNotes: false,
        sides: [],
        isPartitioned: false,
      }
      const { positions, boxes, radius, below } = layOutQuorumStage(cast, width, height, 1)
      const rows = [...new Set([...positions.values()].map(({ y }) => y))]
      const edges = (name: string) => {
        const { at, height: high } = boxes.get(name) as { at: { y: number }; height: number }
        return { top: at.y - high / 2, bottom: at.y + high / 2 }
      }
      expect(rows.length).toBeGreaterThan(1)
      // Also leave space for the halo of a selected client and for the quorum rings.
      expect((rows[0] as number) - radius - 7).toBeGreaterThanOrEqual(edges('writer').bottom + 7)
      expect((rows.at(-1) as number) + radius + below).toBeLessThanOrEqual(edges('reader').top - 7)
      rows.slice(1).forEach((y, i) => {
        expect(y - radius).toBeGreaterThan((rows[i] as number) + radius + below)
      })
    },
  )
})
