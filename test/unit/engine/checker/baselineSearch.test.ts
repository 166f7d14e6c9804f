/** @module-tag slow */
import { expect, test } from 'vitest'
import { loadScenarioFromText } from '../../../../src/library/loadScenario.ts'
import { runBaselineSearch } from '../../../bench/baselineSearch.ts'
import { formatQuorumScenario } from '../../../bench/quorumModel.ts'

test.each([
  [1, 'violated'],
  [2, 'holds'],
])(
  "the benchmark's baseline reaches a real verdict: two replicas with W = 1, R = %i",
  { tags: ['slow'] },
  async (r, outcome) => {
    const file = JSON.parse(formatQuorumScenario({ readers: 1, hasWriteBack: false }))
    const config = { nodes: ['N1', 'N2'], n: 2, w: 1, r }
    const scenario = await loadScenarioFromText(JSON.stringify({ ...file, config }))
    expect(runBaselineSearch(scenario, 'Linearizable', 5000).outcome).toBe(outcome)
  },
)
