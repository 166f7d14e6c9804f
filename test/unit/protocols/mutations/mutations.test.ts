/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { scenarioFormats } from '../../../../src/narration/registry.ts'
import { MUTATION_CASES } from './cases.ts'
import { mutate } from './support.ts'

describe.each(Object.keys(scenarioFormats))('mutations of %s', (lab) => {
  const cases = MUTATION_CASES.filter(({ scenario }) => scenario.lab === lab)

  test('every line that can be disabled or replaced has a case', () => {
    const offered = (scenarioFormats[lab].mutations ?? []).flatMap(({ line, canDisable: canGo, instead = {} }) => [
      ...(canGo ? [line] : []),
      ...Object.keys(instead).map((form) => `${line}=${form}`),
    ])
    expect(new Set(cases.map(({ mutation }) => mutation))).toEqual(new Set(offered))
  })

  for (const { mutation, scenario, observe, mutated, intact, isSlow } of cases) {
    test(`${mutation}: ${JSON.stringify(mutated)}`, { tags: isSlow ? ['slow'] : [] }, () => {
      expect(observe(mutate(scenario, mutation))).toEqual(mutated)
      if (intact !== undefined) expect(observe(scenario)).toEqual(intact)
    })
  }
})
