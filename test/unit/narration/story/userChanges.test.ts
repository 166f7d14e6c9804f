import { expect, test } from 'vitest'
import { remapUserActionsByEventName } from '../../../../src/engine/run/realignActions.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { findActionsAddedByUser } from '../../../../src/narration/story/finishedRun.ts'
import { publicScenario } from '../../../support/scenarios.ts'

const CRASH = { do: 'crash', node: 'Bob', at_step: 10 }

test('a scripted drop is not the user’s, although the page has given it a step', () => {
  const lesson = publicScenario('custom-primary-backup')
  const { actions } = remapUserActionsByEventName(getLoadedProtocol('custom'), lesson).scenario
  expect([...findActionsAddedByUser([...actions, CRASH], lesson).values()]).toEqual([CRASH])
})

test('a scripted partition is not the user’s, although a setting has changed its groups', () => {
  const lesson = publicScenario('raft-minority')
  const actions = lesson.actions.map((action) => (action.groups ? { ...action, groups: [['S1'], ['S6']] } : action))
  expect(findActionsAddedByUser(actions, lesson).size).toBe(0)
})
