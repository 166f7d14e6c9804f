import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import {
  CRASHED_NODE_PERCENTAGES,
  LOOKUP_SUCCESS_PAGE_NODE_COUNT,
  type LookupSuccessCurve,
} from '../../../../page-models/chord/lookup-success/successCurves.ts'
import { type ChartCurve, type ChartModel, CURVE_COLORS } from '../../../../ui/chart/chartModel.ts'

const formatPercent = (value: number): string => `${Math.floor(value)}%`

/** Returns the chart of correct lookups against crashed nodes. The longest successor list gets the accent color. */
export function buildLookupSuccessChart(curves: readonly LookupSuccessCurve[]): ChartModel {
  const crashedLabel = `Crashed nodes (of ${formatWithSeparators(LOOKUP_SUCCESS_PAGE_NODE_COUNT)})`
  return {
    title: 'Correct lookups before any repair',
    x: {
      label: crashedLabel,
      scale: 'linear',
      from: 0,
      to: Math.max(...CRASHED_NODE_PERCENTAGES),
      text: formatPercent,
    },
    y: { label: 'Correct lookups', scale: 'linear', from: 0, to: 100, text: formatPercent },
    curves: curves.toReversed().map(
      ({ successors, correctPercentages }, i): ChartCurve => ({
        name: `k = ${successors}`,
        points: correctPercentages.map((correct, point) => [CRASHED_NODE_PERCENTAGES[point] as number, correct]),
        shape: 'line',
        tone: CURVE_COLORS[i] ?? 'plain',
        mark: i,
      }),
    ),
  }
}
