import type { Experiment, ExperimentResult, ParameterValues } from '../../src/experiments/experiment.ts'

/**
 * A small experiment for testing the code that runs and shows experiments. It counts heads in `tosses` tosses of a fair
 * coin.
 */
export const coinExperiment: Experiment = {
  name: 'chord/coin',
  title: 'Tosses of a coin',
  summary: 'Heads among a number of tosses.',
  parameters: [
    { kind: 'number', name: 'tosses', meaning: 'Tosses.', default: 10, min: 1, max: 1000, integer: true },
    {
      kind: 'choice',
      name: 'side',
      meaning: 'What is counted.',
      default: 'heads',
      options: ['heads', "it's tails"],
    },
    { kind: 'switch', name: 'fairCoin', meaning: 'An even coin.', default: true },
    { kind: 'number', name: 'seed', meaning: 'Start.', default: 1, min: 0, max: 100, integer: true },
  ],
  figures: { mean: 'Heads on average.' },
  charts: [
    {
      title: 'Heads',
      kind: 'bars',
      x: { label: 'heads', scale: 'linear' },
      y: { label: 'share', scale: 'linear' },
      shows: ['heads', 'half'],
    },
  ],
  sweeps: [
    {
      title: 'Heads against tosses',
      parameter: 'tosses',
      values: [2, 4, 8],
      figures: [{ figure: 'mean', name: 'heads' }],
      x: { label: 'tosses', scale: 'log2' },
      y: { label: 'heads', scale: 'linear' },
      reference: [
        {
          name: 'heads',
          source: 'Bernoulli 1713, part IV',
          points: [
            [2, 1],
            [4, 2.5],
            [8, 4],
          ],
        },
      ],
      fixed: { fairCoin: true },
    },
  ],
  run(values, { progress }) {
    progress(0.5)
    return Promise.resolve(coinResult(values))
  },
}

export function coinResult(values: ParameterValues): ExperimentResult {
  const tosses = values.tosses as number
  return {
    name: coinExperiment.name,
    parameters: values,
    summary: { mean: tosses / 2 },
    series: [
      {
        name: 'heads',
        points: [
          [0, 0.25],
          [1, 0.75],
        ],
      },
    ],
    reference: [
      {
        name: 'half',
        source: 'by "definition"',
        points: [
          [tosses / 2, 0],
          [tosses / 2, 1],
        ],
      },
    ],
  }
}

export const COIN_VALUES: ParameterValues = { tosses: 10, side: 'heads', fairCoin: true, seed: 1 }
