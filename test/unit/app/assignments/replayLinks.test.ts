import { expect, test } from 'vitest'
import { findReplayPath } from '../../../../src/app/assignments/results/itemLinks.ts'
import { listAssignmentItems } from '../../../../src/assignments/items.ts'
import { createModelHandIn } from '../../../../src/assignments/modelAnswers.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { decompressFromUrl } from '../../../../src/store/url/urlCompression.ts'
import { createAssignment, LOADING } from '../../../support/grading.ts'
import { publicLecture } from '../../../support/lectures.ts'
import { publicScenario } from '../../../support/scenarios.ts'

test('the link to a student’s run of a challenge holds neither its solution nor its hints', async () => {
  const scenario = publicScenario('quorum-challenge-new-then-old')
  expect(Object.keys(scenario)).toEqual(expect.arrayContaining(['solution', 'hints']))
  const beats = [{ id: 'task', at: 'start', claim: 'Solve it.', check: [], task: {} }]
  const assignment = createAssignment({ id: 'stop', title: 'Challenge', scenario, beats })
  const handIn = await createModelHandIn(assignment, 's1', LOADING)
  const path = await findReplayPath(assignment, listAssignmentItems(assignment)[0], handIn)
  const linked = JSON.stringify(decompressFromUrl(/~([^/]*)/.exec(path ?? '')?.[1] ?? '', 1e6))
  expect(linked).toContain('"s1: Challenge"')
  expect(linked).not.toMatch(/"(?:solution|hints)":/)
})

test('the replay of a task that is no challenge shows the task’s goals', async () => {
  const assignment = await publicLecture('assignment-quorums')
  const handIn = await createModelHandIn(assignment, 's1', LOADING)
  const item = listAssignmentItems(assignment).find(({ kind }) => kind === 'task')
  const path = await findReplayPath(assignment, item, handIn)
  const { value } = decompressFromUrl(/~([^/]*)/.exec(path ?? '')?.[1] ?? '', 1e6) as { value: { scenario: Scenario } }
  expect(item.keyStep.task.goals).not.toHaveLength(0)
  expect(value.scenario.goal?.parts).toEqual(
    item.keyStep.task.goals.map(({ says, check, ever }) => ({ says, check, ever })),
  )
})
