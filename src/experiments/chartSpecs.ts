import type { ExperimentAxis, ExperimentChartSpec } from './experiment.ts'

export const linearChartAxis = (label: string): ExperimentAxis => ({ label, scale: 'linear' })
export const log2ChartAxis = (label: string): ExperimentAxis => ({ label, scale: 'log2' })
export const log10ChartAxis = (label: string): ExperimentAxis => ({ label, scale: 'log10' })
export const chartAxisFromZero = (label: string): ExperimentAxis => ({ ...linearChartAxis(label), from: 0 })

/** Returns an axis from 0 to 1, for a fraction or a probability. */
export const fractionChartAxis = (label: string): ExperimentAxis => ({ ...chartAxisFromZero(label), to: 1 })

/** Describes a line chart for the result of one run. `shows` names the series and references that the chart draws. */
export const defineLineChart = (
  title: string,
  x: ExperimentAxis,
  y: ExperimentAxis,
  shows: readonly string[],
): ExperimentChartSpec => ({ title, x, y, kind: 'line', shows })

/**
 * Describes the curve that a parameter sweep draws for the metric named `figure`. `name` identifies the curve in
 * exported results, and `label` optionally replaces that name in the chart.
 */
export const defineMetricCurve = (figure: string, name = 'measured', label?: string) => ({ figure, name, label })
