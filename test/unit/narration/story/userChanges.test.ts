import { expect, test } from 'vitest'
import { remapUserActionsByEventName } from '../../../../src/engine/run/realignActions.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { findActionsAddedByUser } from '../../../../src/narration/story/finishedRun.ts'
import { changeLesson } from '../../../support/changedRuns.ts'
import { publicScenario } from '../../../support/scenarios.ts'

const CRASH = { do: 'crash', node: 'Bob', at_step: 10 }

test('a scripted drop is not the user’s, although the page has given it a step', () => {
  const lesson = publicScenario('custom-primary-backup')
  const { actions } = remapUserActionsByEventName(getLoadedProtocol('custom'), lesson).scenario
  expect([...findActionsAddedByUser({ ...lesson, actions: [...actions, CRASH] }, lesson).values()]).toEqual([CRASH])
})

test('a scripted partition is not the user’s, although a setting has changed its groups', () => {
  const lesson = publicScenario('raft-minority')
  const actions = lesson.actions.map((action) => (action.groups ? { ...action, groups: [['S1'], ['S6']] } : action))
  expect(findActionsAddedByUser({ ...lesson, actions }, lesson).size).toBe(0)
})

test('a drop is the user’s, although the lesson drops another message', { tags: ['slow'] }, () => {
  const { run } = changeLesson('quorum-sliders', { actions: [{ do: 'drop', message: 5, at_step: 2 }] })
  expect(run.changes.map(({ action }) => action.message)).toEqual([5])
})

test('a partition’s conclusion speaks only of the requests of the separated client', () => {
  const groups = [
    ['N3', 'reader'],
    ['writer', 'N1', 'N2'],
  ]
  const { conclusion } = changeLesson('quorum-sliders', { actions: [{ do: 'partition', groups, at_step: 4 }] })
  expect(conclusion).toMatch(
    /^The read times out with 1 of R = 2 responses, because the network partition separated node N3 and the reader from the other nodes\. The reader got no response from N1 and N2 in time\.$/,
  )
  expect(conclusion).not.toMatch(/next write|write of \w+ (times out|fails)/)
})

test.each([
  [
    'quorum-stale-read',
    { read: 'blockingRepair' },
    /^The setting “blocking read repair” alters no value in the table\.$/,
  ],
  [
    'raft-split-vote',
    { preVote: true },
    /^S4 becomes the leader of term 2, because of the setting “pre-vote”\. S4 timed out and won both the pre-vote and the election\.$/,
  ],
  [
    'overlays-kademlia-lookup',
    { nodes: { count: 32, placement: 'random' } },
    /^The write of key 20 reaches node 20, because of the setting “32 nodes”\.$/,
  ],
])('the conclusion of %s with %j says what the setting does', { tags: ['slow'] }, (name, config, expected) => {
  expect(changeLesson(name, { config }).conclusion).toMatch(expected)
})

test('the conclusion of a stack with another R says what reads tolerate', { tags: ['slow'] }, () => {
  const edit = (file) => {
    const { parts } = file.config
    return { ...file, config: { ...file.config, parts: { ...parts, quorum: { ...parts.quorum, r: 3 } } } }
  }
  expect(changeLesson('stack-replica-dies', { edit }).conclusion).toMatch(
    /^Reads tolerate 0 failures: a read needs R = 3 of N = 3 replicas\.$/,
  )
})
