import { describe, expect, test } from 'vitest'
import { assignNodeCardSlots, CARD_SLOT_RESET_INTERVAL_STEPS } from '../../../../src/labs/chord/model/cardSlots.ts'
import { getRingNodeStatus } from '../../../../src/labs/chord/model/ringSnapshot.ts'
import { publicScenario, publicScenarioNames, recordedChord } from '../../../support/scenarios.ts'

// The ring of 4,096 nodes and the ring in which half of the nodes fail have too many steps to check each one.
const names = publicScenarioNames.filter((name) => /^chord-(?!4096|half)/.test(name))

describe.each(names)('%s', (name) => {
  const scenario = publicScenario(name)
  const recording = recordedChord(scenario)
  const frames = Array.from({ length: recording.length + 1 }, (_, cursor) => recording.frame(cursor))

  test('exactly the nodes that join are shown as joining', () => {
    const joiners = scenario.actions.filter(({ do: verb }) => verb === 'join').map(({ node }) => node)
    const shownAsJoining = frames.flatMap((frame) =>
      (frame.addresses as number[])
        .map((id) => [id, getRingNodeStatus(frame, id)] as const)
        .flatMap(([id, status]) => (status === 'joining' ? id : [])),
    )
    expect(new Set(shownAsJoining)).toEqual(new Set(joiners))
  })

  test('a node’s card does not move while the node is involved in consecutive events', { tags: ['slow'] }, () => {
    const moved = []
    let stays = 0
    for (let cursor = recording.stopAfter(0); recording.stopAfter(cursor) > cursor;) {
      const next = recording.stopAfter(cursor)
      const before = assignNodeCardSlots(recording.frame(cursor), undefined)
      const after = assignNodeCardSlots(recording.frame(next), undefined)
      // Positions are assigned again every MAX_CARD_LOOKBACK_STEPS timeline positions.
      const staying =
        recording.timelinePositionOf(next) % CARD_SLOT_RESET_INTERVAL_STEPS === 0
          ? []
          : before.filter((id) => id !== undefined && after.includes(id))
      stays += staying.length
      for (const id of staying) if (after.indexOf(id) !== before.indexOf(id)) moved.push({ id, cursor, next })
      cursor = next
    }
    expect(moved).toEqual([])
    // A run that sends a message shows its receiver in two consecutive frames.
    expect(stays > 0).toBe(recording.messages.length > 0)
  })
})

test('a card keeps its position while other nodes are shown briefly', () => {
  const recording = recordedChord(publicScenario('chord-replicas-15'))
  const positions = [17, 25].map((step) => assignNodeCardSlots(recording.frame(step), undefined).indexOf(8))
  expect(positions[0]).toBeGreaterThanOrEqual(0)
  expect(positions[1]).toBe(positions[0])
})

test('the joining node and its neighbors keep their cards in every step of join(50)', () => {
  const recording = recordedChord(publicScenario('chord-join-50'))
  for (let step = 0; step <= recording.length; step++)
    expect(assignNodeCardSlots(recording.frame(step), undefined), `step ${step}`).toEqual([58, 50, 44])
})

test('a clicked node gets a card during a join', () => {
  expect(assignNodeCardSlots(recordedChord(publicScenario('chord-join-50')).frame(11), 8)).toContain(8)
})

test('a member that finds its predecessor dead is not shown as joining', () => {
  const recording = recordedChord(publicScenario('chord-replicas-15'))
  expect(recording.frame(12).state(20)).toMatchObject({ predecessor: null })
  expect(getRingNodeStatus(recording.frame(12), 20)).toBe('member')
})

test('node 50 is shown as joining until its new predecessor has notified it', () => {
  const recording = recordedChord(publicScenario('chord-join-50'))
  const statuses = recording.steps.map(({ index }) => getRingNodeStatus(recording.frame(index), 50))
  expect(statuses[0]).toBe('joining')
  expect(statuses.at(-1)).toBe('member')
  expect(statuses.indexOf('member')).toBe(statuses.lastIndexOf('joining') + 1)
})

test('the joining node keeps its card if three other nodes have changed', () => {
  const frame = recordedChord(publicScenario('chord-join-50')).frame(6)
  const nodes = [44, 58, 35]
  expect(assignNodeCardSlots(frame, undefined, { nodes, changes: nodes.map((node) => ({ node })) })).toContain(50)
})
