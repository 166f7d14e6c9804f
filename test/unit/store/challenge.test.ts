import { beforeEach, expect, test } from 'vitest'
import type { Scenario, ScenarioAction } from '../../../src/engine/scenario/scenario.ts'
import { evaluateChallengeAttempt, listChallengeAttempts } from '../../../src/features/challenge/evaluateAttempts.ts'
import { describeAllowedChallengeActions } from '../../../src/narration/challengeMoves.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { publicScenario } from '../../support/scenarios.ts'

const session = () => mainSession.getState()
const opened = () => {
  const found = session().opened
  if (found === undefined) throw new Error('nothing is open')
  return found
}
const open = (scenario: Scenario, cursor: number) => session().open(scenario, { builtIn: undefined }, { cursor })

let scenario: Scenario

beforeEach(async () => {
  scenario = publicScenario('chord-challenge-unheard')
  await open(scenario, 10)
})

test('a forbidden move is rejected with a description of the allowed moves', () => {
  const refusal = { path: '', text: expect.stringContaining(describeAllowedChallengeActions(scenario.allowed)) }
  const notAllowed = session().act({ do: 'crash', node: 50 })
  expect(notAllowed).toEqual([refusal])
  expect(notAllowed[0].text).toMatchInlineSnapshot(`"In this challenge, you may only drop one message."`)
  expect(session().act({ do: 'drop', message: 9 })).toEqual([])
  session().goTo(13)
  const usedUp = session().act({ do: 'drop', message: 10 })
  expect(usedUp).toEqual([refusal])
  expect(usedUp).not.toEqual(notAllowed)
  expect(usedUp[0].text).toMatchInlineSnapshot(
    `"In this challenge, you may only drop one message. You have already used that move. Step back, or click “Try again”."`,
  )
  // At a step before the move was made, the move is available again.
  session().goTo(6)
  expect(session().act({ do: 'drop', message: 6 })).toEqual([])
})

test('each branch is an attempt, which is evaluated at the end of its run', () => {
  session().act({ do: 'drop', message: 9 })
  session().switchTo(0)
  session().goTo(6)
  session().act({ do: 'drop', message: 6 })
  expect(listChallengeAttempts(opened())).toMatchObject([
    { branch: 1, met: false, isOver: true },
    { branch: 2, met: true, isOver: true, isSampleSolution: false },
  ])
  expect(evaluateChallengeAttempt(opened(), 0)).toMatchObject({ met: false, isOver: false, moves: [] })
})

test('a solution is shown as a branch that can be undone', () => {
  session().addBranch({ parent: 0, action: scenario.solution?.[0] as ScenarioAction })
  expect(opened()).toMatchObject({ branch: 1, cursor: 6 })
  expect(listChallengeAttempts(opened())).toMatchObject([{ met: true, isSampleSolution: true }])
  session().undo()
  expect(opened().tree.branches).toHaveLength(1)
})

test('a branch with a forbidden move does not reach the goal', () => {
  session().addBranch({ parent: 0, action: { do: 'crash', node: 50, at_step: 1 } })
  expect(evaluateChallengeAttempt(opened(), 1)).toMatchObject({ met: false, isOver: true, parts: [{ met: true }] })
})

test('for a sequence of moves, only the last branch counts as an attempt', async () => {
  await open(publicScenario('quorum-challenge-new-then-old'), 8)
  session().act({ do: 'drop', message: 9 })
  expect(listChallengeAttempts(opened())).toMatchObject([{ isOver: false }])
  session().act({ do: 'drop', message: 10 })
  expect(listChallengeAttempts(opened())).toMatchObject([{ met: true, isOver: true, moves: [{}, {}] }])
})

test('the allowed moves are described in a phrase', () => {
  expect(describeAllowedChallengeActions([{ do: 'drop', times: 2 }])).toMatchInlineSnapshot(`"drop two messages"`)
  expect(
    describeAllowedChallengeActions([
      { do: 'crash', times: 1, nodes: [10] },
      { do: 'clockSkew', times: 1 },
      { do: 'crash', times: 2, nodes: ['a', 'b', 'c'] },
      { do: 'stabilize', times: 9 },
    ]),
  ).toMatchInlineSnapshot(`"crash 10, skew one clock, crash two of the nodes a, b or c and stabilize 9 times"`)
})
