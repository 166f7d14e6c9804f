import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { layOutRaftMessages } from '../../../../src/labs/raft/layout/messageLayout.ts'
import { groupAdjacentRows, layOutRaftStage } from '../../../../src/labs/raft/layout/raftLayout.ts'
import { listRaftMajorities } from '../../../../src/labs/raft/model/majorities.ts'
import { buildRaftViewModel, listRaftClientsToDraw } from '../../../../src/labs/raft/model/raftViewModel.ts'
import { fitRaftRoleAndTerm } from '../../../../src/labs/raft/model/text.ts'
import { narratedRaftProtocol } from '../../../../src/narration/raft/protocol.ts'
import { rectCenteredAt, rectsOverlap } from '../../../../src/scene/graphics/geometry.ts'
import { pointOnTravelPath } from '../../../../src/scene/graphics/travelPath.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

function listMajoritiesOfRun(name: string) {
  const scenario = publicScenario(name)
  const recording = recorded(narratedRaftProtocol, scenario)
  return range(recording.length + 1).map((step) => {
    const model = buildRaftViewModel(recording.frame(step), scenario.config)
    return { model, majority: listRaftMajorities(model)[0] }
  })
}

test('the majority of an entry stays in view until the followers know that it is committed', () => {
  const steps = listMajoritiesOfRun('raft-request')
  const onlyLeaderKnows = steps.filter(({ model }) => model.servers.filter(({ s }) => s.commitIndex > 0).length === 1)
  expect(onlyLeaderKnows.length).toBeGreaterThan(2)
  for (const { majority } of onlyLeaderKnows) expect(majority).toMatchObject({ index: 1, isReached: true })
  expect(steps.at(-1).majority.kind).toBe('available')
})

test.each([370, 860, 1300])(
  'at a width of %i, each request of a broadcast has its label in its receiver’s row',
  (width) => {
    const { model } = listMajoritiesOfRun('raft-request').find(({ model }) => model.frame.inFlight.length === 4)
    const layout = layOutRaftStage(model.config, { entries: 1, term: 1 }, width, 440)
    const rows = layOutRaftMessages(model, layout, { clients: true })
      .filter(({ small }) => !small)
      .map(({ curve, rest }) => Math.floor((pointOnTravelPath(curve, rest).y - layout.top) / layout.rowHeight))
    expect(rows.sort((a, b) => a - b)).toEqual([1, 2, 3, 4])
  },
)

test.each([370, 860, 1300])('at a width of %i, a log with one entry is followed by empty slots', (width) => {
  const { config } = listMajoritiesOfRun('raft-request')[0].model
  const { columns, cell, x } = layOutRaftStage(config, { entries: 1, term: 1 }, width, 440)
  expect(columns).toBeGreaterThan(1)
  expect(columns).toBeLessThanOrEqual(3)
  expect(x.logs + columns * cell.width).toBeLessThanOrEqual(width)
})

test('if a count is drawn after the log, the longest log leaves space for it', () => {
  const { config } = listMajoritiesOfRun('raft-request')[0].model
  const layouts = range(1, 30).map((entries) => ({
    entries,
    ...layOutRaftStage(config, { entries, term: 1 }, 1180, 440),
  }))
  const withCount = layouts.filter(({ hasCountAfterLog }) => hasCountAfterLog)
  expect(withCount.length).toBeGreaterThan(10)
  for (const { entries, x, cell } of withCount) expect(1180 - x.logs - entries * cell.width).toBeGreaterThan(184)
})

test('during a partition, only the servers on the leader’s side are available', () => {
  const { majority } = listMajoritiesOfRun('raft-minority').find(({ model }) => model.frame.networkPartition)
  expect(majority).toMatchObject({ kind: 'available', counted: ['S1', 'S2'], isReached: false })
})

test.each([370, 800, 1200])('no two nodes overlap at a width of %i, for any number of servers and clients', (width) => {
  for (const serverCount of range(1, 10))
    for (const clientCount of range(1, 5)) {
      const config = { servers: range(serverCount).map(String), clients: ['A', 'B', 'C', 'D'].slice(0, clientCount) }
      const { nodes } = layOutRaftStage(config, { entries: 3, term: 2 }, width, 440)
      const boxes = [...nodes.values()].map((node) => rectCenteredAt(node, node.width, 2 * node.radius))
      expect(boxes.filter((a, i) => boxes.slice(i + 1).some((b) => rectsOverlap(a, b)))).toEqual([])
    }
})

test('in a key step, the next delivery looks like the other waiting messages', () => {
  const { model } = listMajoritiesOfRun('raft-request').find(
    ({ majority }) => majority.index === 1 && majority.isReached,
  )
  const layout = layOutRaftStage(model.config, { entries: 1, term: 1 }, 1300, 440)
  const tones = (isKeyStep) => layOutRaftMessages(model, layout, { clients: true }, isKeyStep).map(({ tone }) => tone)
  expect(tones(false).sort()).toEqual(['next', 'told', 'waiting'])
  expect(tones(true).sort()).toEqual(['told', 'waiting', 'waiting'])
})

test('adjacent rows of a majority share one band', () => {
  expect(groupAdjacentRows([4, 0, 1, 2])).toEqual([
    [0, 2],
    [4, 4],
  ])
})

test('a client that has sent no request is drawn only while it is selected', () => {
  const { model } = listMajoritiesOfRun('raft-request').at(-1)
  expect(listRaftClientsToDraw(model, true)).toEqual(['A'])
  expect(listRaftClientsToDraw(model, true, 'B')).toEqual(['A', 'B'])
})

test.each([180, 200, 220, 250])('on a phone with a height of %i, servers stay apart and show their terms', (height) => {
  const { config } = listMajoritiesOfRun('raft-request')[0].model
  const { nodes, rowHeight, hasTimerRing, x } = layOutRaftStage(config, { entries: 9, term: 3 }, 370, height)
  expect(2 * (nodes.get('S1').radius + (hasTimerRing ? 3.5 : 0.5))).toBeLessThanOrEqual(rowHeight)
  const labels = ['leader', 'follower', 'candidate'].map((role) =>
    fitRaftRoleAndTerm(role, 3, x.rolesEnd - x.roles - 2),
  )
  expect(labels).toEqual(['leader, term 3', 'follower, term 3', 'candidate (3)'])
})

test('an isolated leader with a waiting read counts only itself', () => {
  const { majority } = listMajoritiesOfRun('raft-read-index').find(({ model }) => model.servers[0].s.reads.length > 0)
  expect(majority).toMatchObject({ collector: 'S1', count: '1 of 3', isReached: false })
})

test('the commit of a joint configuration shows both majorities', () => {
  const { majority } = listMajoritiesOfRun('raft-joint').find(({ model }) => model.servers[0].s.commitIndex === 3)
  expect(majority).toMatchObject({ jointCount: '3 of 3 old, 3 of 5 new', isReached: true })
})
