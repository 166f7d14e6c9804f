/** @module-tag slow */
import { assert, expect, test } from 'vitest'
import { findUrlOfStepThatExplainsAnswer } from '../../../../src/app/practice/partStepPath.ts'
import { toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { PROBLEM_TYPES } from '../../../../src/problems/problemTypes.ts'
import { parseLink } from '../../../../src/store/url/link.ts'
import { expectHeadlinesShown, recordProblem } from '../../../property/problems/keyStepChecks.ts'

for (const { id, load } of PROBLEM_TYPES)
  test(`${id}: the "Show me" link of each part opens the key step with the part’s headline`, async () => {
    const problem = (await load())(4821)
    for (const part of problem.parts) {
      const parsed = parseLink(await findUrlOfStepThatExplainsAnswer(problem.scenario, part, part.expected))
      assert(parsed.ok && parsed.link.scenario.kind === 'own', part.label)
      expect(parsed.link.pace).toBe('keySteps')
      const linkedProblem = { ...problem, scenario: toScenarioDocument(parsed.link.scenario.scenario) }
      expectHeadlinesShown(linkedProblem)
      const { keySteps, steps } = recordProblem(linkedProblem)
      const beats = (part.scenario ?? problem.scenario).beats as { at: string; claim: string }[]
      const { claim } = beats.find(({ at }) => at === part.at)
      expect(keySteps[steps.indexOf(parsed.link.cursor)]?.claim, part.label).toBe(claim)
    }
  })
