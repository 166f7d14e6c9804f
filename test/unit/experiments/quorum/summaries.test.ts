import { describe, expect, test } from 'vitest'
import { experimentNames, loadExperiment } from '../../../../src/experiments/registry.ts'
import { findPublishedValues } from '../../../../src/labs/experiments/model/publishedValues.ts'
import { runExperiment } from '../../../support/experiments.ts'

const quorum = experimentNames.filter((name) => name.startsWith('quorum/'))

describe('the quorum experiments', () => {
  test.each(quorum)('%s describes every value in its summary', { tags: ['slow'] }, async (name) => {
    const experiment = await loadExperiment(name)
    const { summary } = await runExperiment(name, { trials: 100 })
    expect(Object.keys(summary).filter((figure) => experiment?.figures?.[figure] === undefined)).toEqual([])
  })

  test.each([
    ['SSD', 'freshAt0', 0.974],
    ['DISK', 'freshAt0', 0.439],
    ['YMMR', 't999_ms', 1364],
  ])('PBS with %s: %s is shown with the value from Bailis et al. 2012, %f', async (fit, figure, value) => {
    const experiment = await loadExperiment('quorum/pbs')
    if (experiment === undefined) throw new Error('there is no such experiment')
    const { parameters } = await runExperiment('quorum/pbs', { fit, trials: 10 })
    expect(findPublishedValues(experiment, parameters, figure).map((item) => item.value)).toEqual([value])
    expect(findPublishedValues(experiment, { ...parameters, n: 5 }, figure)).toEqual([])
  })

  test('PBS with DISK, R = W = 1 (Bailis et al. 2012, section 5): the run agrees with the paper', {
    tags: ['slow'],
  }, async () => {
    const { summary } = await runExperiment('quorum/pbs', { fit: 'DISK', trials: 100_000 })
    expect(Math.abs((summary.freshAt0 as number) - 0.439)).toBeLessThan(0.01)
  })
})
