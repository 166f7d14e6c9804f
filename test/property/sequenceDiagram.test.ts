import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { listSequenceLanes, listSequenceRows, MESSAGES_PER_PAGE } from '../../src/app/messages/sequenceRows.ts'
import { isRoutineStep } from '../../src/engine/record/step.ts'
import { findLanesWithClient } from '../../src/labs/hdfs/model/clientLanes.ts'
import { formatMessageWithKind } from '../../src/labs/quorum/model/messageWithKind.ts'
import { getLoadedProtocol } from '../../src/narration/registry.ts'
import { estimateTextWidth } from '../../src/scene/graphics/fitText.ts'
import { layOutSequenceDiagram, SEQUENCE_FONT_SIZE } from '../../src/scene/sequenceDiagram.ts'
import { listMessagesOfKeyStep, listMessagesOfRun } from '../../src/store/player/messagesOfSteps.ts'
import { findDrawnStep } from '../../src/store/player/stepPlan.ts'
import { whenRunIsFullyRecorded } from '../../src/store/player/steppingMode.ts'
import { listStepsVisitedInKeyStepMode } from '../../src/store/player/stops.ts'
import { mainSession } from '../../src/store/session/session.ts'
import { chordScenario, LECTURE_NODES, publicScenario, recorded, shortScenarioNames } from '../support/scenarios.ts'

async function openRun(scenario, builtIn?: string) {
  await mainSession.getState().open(scenario, { builtIn })
  await whenRunIsFullyRecorded(() => {})
  const opened = mainSession.getState().opened
  return { ...opened, lab: scenario.lab === 'mapreduce' ? { findLanes: findLanesWithClient } : undefined }
}

function layOutPages(source, content, width: number) {
  const lanes = listSequenceLanes(source)
  return Array.from({ length: Math.ceil(content.messages.length / MESSAGES_PER_PAGE) || 1 }, (_, page) =>
    layOutSequenceDiagram(listSequenceRows(source, content, page), lanes, { width, height: 500 }),
  )
}

/** Returns the ways in which a page of a diagram is wrong or illegible. */
function findFaults({ lanes, arrows, width }): string[] {
  const faults = []
  const xOf = (node) => lanes.find((lane) => lane.node === node)?.x
  const halfWidth = (text, font?) => estimateTextWidth(text, SEQUENCE_FONT_SIZE, font) / 2
  for (const [i, lane] of lanes.slice(1).entries())
    if (lanes[i].x + halfWidth(lanes[i].name) > lane.x - halfWidth(lane.name)) faults.push(`${lane.name} is covered`)
  for (const [i, arrow] of arrows.entries()) {
    const { text, lines, label, start, tip, status, record } = arrow
    if (
      !(arrow.isSentEarlier || /^\d+\. \S/.test(text)) ||
      lines.join('').replace(/\s/g, '') !== text.replace(/\s/g, '')
    )
      faults.push(`${text}: label`)
    if (lines.some((line) => Math.abs(label.x - width / 2) + halfWidth(line, 'code') > width / 2))
      faults.push(`${text}: cut off`)
    if (arrow.top < arrows[i - 1]?.bottom) faults.push(`${text}: overlap`)
    if (start.x !== xOf(arrow.from) || xOf(arrow.to) === undefined) faults.push(`${text}: no lane`)
    if (status !== 'delivered') continue
    if (tip.x !== xOf(arrow.to)) faults.push(`${text}: wrong receiver`)
    // The receiver's lane must show this arrival in its true order among the lane's other events.
    for (const other of arrows) {
      // Events at the same time may be in sending order, but an effect never comes before its cause.
      const [isAbove, isBelow] = [other.record.sentAt_us < arrow.end_us, other.record.sentStep === record.endStep]
      const isMisplaced = other.start.y < tip.y ? isBelow || other.record.sentAt_us > arrow.end_us : isAbove
      if (other.from === arrow.to && !other.isSentEarlier && isMisplaced) faults.push(`${text}: sending ${other.text}`)
      const arrivesEarlier = other.record.endStep < record.endStep
      if (other.to === arrow.to && other.status === 'delivered' && arrivesEarlier !== other.tip.y < tip.y)
        faults.push(`${text}: arrival of ${other.text}`)
    }
  }
  return faults
}

function expectEveryMessageInItsStep(run, width: number) {
  const { recording } = run
  let from = 0
  for (const keyStep of listStepsVisitedInKeyStepMode(run)) {
    const to = findDrawnStep(run, keyStep, 'keySteps')
    const content = listMessagesOfKeyStep(run, keyStep)
    const pages = layOutPages(run, content, width)
    const drawn = new Set(pages.flatMap(({ arrows }) => arrows.map(({ record }) => record.id)))
    const steps = recording.steps.slice(from, to)
    const ended = (step) => (recording.message(step.messageId)?.endStep === step.index ? [step.messageId] : [])
    const important = steps.filter((step) => !isRoutineStep(step)).flatMap((step) => [...ended(step), ...step.sent])
    expect(
      important.filter((id) => !drawn.has(id)),
      `missing in key step ${keyStep}`,
    ).toEqual([])
    // Every other message is counted as a background message.
    const all = new Set([
      ...steps.flatMap((step) => [...ended(step), ...step.sent]),
      ...(to < keyStep && recording.message(recording.step(keyStep).messageId)
        ? [recording.step(keyStep).messageId]
        : []),
    ])
    expect(drawn.size + content.backgroundCount).toBe(all.size)
    expect(pages.flatMap(findFaults)).toEqual([])
    from = to
  }
  expect(layOutPages(run, listMessagesOfRun(recording, run.length), width).flatMap(findFaults)).toEqual([])
}

test('every message of a step is in its diagram, on random rings with lost and overtaking messages', async () => {
  const node = fc.constantFrom(...LECTURE_NODES)
  const action = fc.oneof(
    fc.record({ do: fc.constant('lookup'), from: node, key: fc.nat(63), with_previous: fc.constant(true) }),
    fc.record({ do: fc.constant('stabilize'), node }),
  )
  const check = async (actions, seed, loss, width) => {
    const network = { latency_ms: { kind: 'uniform', min: 1, max: 40 }, loss }
    const script = [{ do: 'join', node: 50, via: 15 }, ...actions]
    expectEveryMessageInItsStep(await openRun(chordScenario(script, { seed, network })), width)
  }
  const inputs = [
    fc.array(action, { maxLength: 6 }),
    fc.nat(999),
    fc.constantFrom(0, 0.2),
    fc.integer({ min: 280, max: 700 }),
  ] as const
  await fc.assert(fc.asyncProperty(...inputs, check), { numRuns: 25 })
})

describe('every message of a step is in its diagram', { tags: ['slow'] }, () => {
  test.each(shortScenarioNames)('%s', async (name) => {
    expectEveryMessageInItsStep(await openRun(publicScenario(name), name), 360)
  })
})

test('the write pipeline has a lane for the client and every replica, and no acknowledgment is missing', () => {
  const protocol = getLoadedProtocol('mapreduce')
  const recording = recorded(protocol, publicScenario('mapreduce-hdfs-write'))
  const source = { recording, protocol, length: recording.length, lab: { findLanes: findLanesWithClient } }
  const [{ arrows }] = layOutPages(source, listMessagesOfRun(recording, recording.length), 600)
  expect(arrows.slice(2, 8).map(({ from, to, text }) => `${from} → ${to}, ${text}`)).toEqual([
    'client on w1 → w1, 3. blk_1: 64 B',
    'w1 → w3, 4. blk_1: 64 B',
    'w3 → w4, 5. blk_1: 64 B',
    'w4 → w3, 6. ack blk_1',
    'w3 → w1, 7. ack blk_1',
    'w1 → client on w1, 8. ack blk_1',
  ])
})

test('a quorum message is named, although the figure shows only its value', () => {
  const { messages } = recorded(getLoadedProtocol('quorum'), publicScenario('quorum-read-repair'))
  const labels = new Set(messages.map(({ message }) => formatMessageWithKind(message)))
  expect([...labels]).toEqual(expect.arrayContaining(['write(V14)', 'ack', 'read', 'reply(V14)', 'repair(V14)']))
})
