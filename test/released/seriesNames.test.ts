import { expect, test } from 'vitest'
import { loadExperiment } from '../../src/experiments/registry.ts'
import released from './series-names.json'

// Programs select series and references by the names of release c050a76. To reword a legend, change its `label`.
// Charts select the series of a run by the same names, so this test does not need to run the experiments.
// The list omits "Tapestry: 12 log4 N" of overlays/state, because a different formula has replaced that curve.
test.each(Object.entries(released))('%s keeps its released series names', async (name, { run, sweeps }) => {
  const experiment = await loadExperiment(name)
  expect(experiment?.charts.flatMap(({ shows }) => shows)).toEqual(expect.arrayContaining(run))
  const swept = (experiment?.sweeps ?? []).map(({ figures, reference }) =>
    [...figures, ...reference].map((curve) => curve.name),
  )
  expect(swept.slice(0, sweeps.length)).toEqual(sweeps.map((names) => expect.arrayContaining(names)))
})
