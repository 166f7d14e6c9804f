import { range } from 'd3-array'
import type { PhraseTable } from '../../engine/text/phraseTable.ts'
import { chartAxisFromZero, defineLineChart, log2ChartAxis } from '../chartSpecs.ts'
import type { ExperimentAxis, ExperimentChartSpec, ParameterSweep } from '../experiment.ts'
import { COMPARED_DHT_NAMES, type ComparedDhtName, getDhtDisplayName } from './dhtAdapters.ts'

const SIZES = range(9).map((i) => 2 ** (i + 4))

/** A formula from a paper that predicts a metric. `at(x)` is the prediction for the value x of the varied parameter. */
export interface TheoreticalCurve {
  readonly name: string
  readonly label?: string
  /** The DHT whose measured metric is compared with this formula. */
  readonly dht?: ComparedDhtName
  readonly source: string
  at(x: number): number
}

/**
 * Copies each metric description once per DHT, and puts the DHT's name in front of the key. For example, `Hops` becomes
 * `chordHops`, `canHops` and so on.
 */
export const copyMetricDescriptionsPerDht = (meanings: PhraseTable): Record<string, string> =>
  Object.fromEntries(
    COMPARED_DHT_NAMES.flatMap((name) => Object.entries(meanings).map(([figure, meaning]) => [name + figure, meaning])),
  )

export const defineDhtComparisonChart = (title: string, x: ExperimentAxis, share: string): ExperimentChartSpec =>
  defineLineChart(title, x, chartAxisFromZero(share), COMPARED_DHT_NAMES.map(getDhtDisplayName))

export type SweptParameter = Pick<ParameterSweep, 'parameter' | 'x'> & { readonly values: readonly number[] }

export const NODE_COUNT_SWEEP: SweptParameter = {
  parameter: 'nodes',
  values: SIZES,
  x: log2ChartAxis('Number of nodes'),
}

/** Defines a sweep that plots one metric for all five DHTs. */
export function defineDhtComparisonSweep(
  title: string,
  figure: string,
  y: ExperimentAxis,
  swept: SweptParameter,
  formulas: readonly TheoreticalCurve[] = [],
): ParameterSweep {
  return {
    ...swept,
    title,
    y,
    figures: COMPARED_DHT_NAMES.map((name) => {
      const index = formulas.findIndex(({ dht }) => dht === name)
      return { figure: name + figure, name: getDhtDisplayName(name), referenceIndex: index < 0 ? undefined : index }
    }),
    reference: formulas.map(({ name, label, source, at }) => ({
      name,
      label,
      source,
      points: swept.values.map((x) => [x, at(x)]),
    })),
  }
}
