import { range } from 'd3-array'
import type { CapacityPlan, CapacityPlanCosts } from '../../../../page-models/tiers/own-or-rent/costs.ts'
import type { ChartModel } from '../../../../ui/chart/chartModel.ts'
import { createVerticalLine } from '../../../../ui/chart/chartModel.ts'
import { formatCentsAsDollars } from './text.ts'

/** Returns a chart of the hourly cost of an owned and a rented machine, as a function of utilization. */
export function buildBreakEvenChart({ own_ct, rent_ct }: CapacityPlan, { use, owned }: CapacityPlanCosts): ChartModel {
  const percents = range(0, 101, 10)
  return {
    title: 'Cost by utilization',
    x: { label: 'Utilization', scale: 'linear', from: 0, to: 100, text: (percent) => `${Math.round(percent)}%` },
    y: {
      label: 'Cost per machine per hour',
      scale: 'linear',
      to: Math.max(own_ct + 1, rent_ct),
      text: formatCentsAsDollars,
    },
    curves: [
      { name: 'own', points: percents.map((x) => [x, own_ct]), shape: 'line', tone: 'now', mark: 0 },
      {
        name: 'rent',
        points: percents.map((x) => [x, (x * rent_ct) / 100]),
        shape: 'line',
        tone: 'cat-2',
        mark: 1,
        labelAt: 70,
      },
      ...(owned > 0 ? [createVerticalLine('this load', use * 100)] : []),
    ],
  }
}
