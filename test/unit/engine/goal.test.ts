/** @module-tag slow */

import { describe, expect, test } from 'vitest'
import { evaluateChallengeGoal } from '../../../src/engine/run/goal.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import type { Scenario } from '../../../src/engine/scenario/scenario.ts'
import { countRemainingChallengeMoves } from '../../../src/narration/challengeMoves.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { findSolutions } from '../../support/challengeMoves.ts'
import { chordDocument, publicScenario, publicScenarioNames, read } from '../../support/scenarios.ts'
import { rejectedPaths } from './rejectedPaths.ts'

const challenges = publicScenarioNames.filter((name) => name.includes('-challenge-'))

const evaluateAfter = (scenario: Scenario, moves = scenario.solution ?? []) =>
  evaluateChallengeGoal(getLoadedProtocol(scenario.lab), { ...scenario, actions: [...scenario.actions, ...moves] })

describe('the built-in challenges', () => {
  test('include at least nine challenges in five labs', () => {
    expect(challenges.length).toBeGreaterThanOrEqual(9)
    expect(new Set(challenges.map((name) => name.split('-')[0])).size).toBe(5)
  })

  test.each(challenges)(
    '%s: the solution is allowed and reaches the goal, and there is no shorter solution',
    (name) => {
      const scenario = publicScenario(name)
      const { solution = [], allowed = [], hints } = scenario
      expect(hints).toHaveLength(3)
      expect(countRemainingChallengeMoves(allowed, solution)).toBeDefined()
      expect(evaluateAfter(scenario)).toMatchObject({ met: true })
      for (let moves = 0; moves < solution.length; moves++) {
        expect([...findSolutions(scenario, moves)]).toEqual([])
      }
    },
    60_000,
  )
})

describe('a challenge goal', () => {
  const says = 'Lose one message so that 58 never hears of 50.'
  const document = (parts: unknown, more: object = {}) =>
    chordDocument(
      [
        { do: 'join', node: 50, via: 15 },
        { do: 'stabilize', node: 50 },
      ],
      { goal: { says, parts }, ...more },
    )
  const adopts = { path: 'nodes.58.predecessor', equals: 50 }
  const keeps = { path: 'nodes.58.predecessor', equals: 44 }

  test('is evaluated at the end of the run, or at every step for a part with ever: true', () => {
    const scenario = read(
      document([
        { says: 'adopts', check: [adopts] },
        { says: 'keeps', check: [keeps] },
        { says: 'has kept', check: [keeps], ever: true },
      ]),
    )
    const goal = {
      met: false,
      parts: [
        { says: 'adopts', met: true },
        { says: 'keeps', met: false },
        { says: 'has kept', met: true },
      ],
    }
    expect(simulate(getLoadedProtocol('chord'), scenario).goal).toEqual(goal)
  })

  test('invalid goals, allowed actions and hints are rejected with their paths', () => {
    const allowed = [{ do: 'lose' }, { do: 'drop', times: 0 }]
    expect(rejectedPaths(document([{ says: 'x', check: [] }], { allowed, hints: [3] }))).toEqual([
      'goal.parts[0].check',
      'allowed[0].do',
      'allowed[1].times',
      'hints[0]',
    ])
  })
})
