import { slowRequestProbability } from '../../../../experiments/tiers/loadTest.ts'
import { rangeFromOne } from '../../../../protocols/tiers/names.ts'
import type { ChartModel } from '../../../../ui/chart/chartModel.ts'
import { createVerticalLine } from '../../../../ui/chart/chartModel.ts'
import { SLOW_REPLY_PROBABILITY } from './sampleRequests.ts'
import { FAN_OUT_SLIDER_VALUES } from './urlState.ts'

const MAX_FAN_OUT = Math.max(...FAN_OUT_SLIDER_VALUES)

const pointAt = (fanOut: number): [number, number] => [
  fanOut,
  100 * slowRequestProbability({ slow: SLOW_REPLY_PROBABILITY, fanOut }),
]

/** Returns a chart of the chance of a slow request for every fan-out, with the chosen fan-out marked. */
export function chanceOfSlowRequestChart(fanOut: number): ChartModel {
  return {
    title: 'Chance of a slow request',
    x: { label: 'Servers per request (k)', scale: 'linear', from: 0, to: MAX_FAN_OUT },
    y: {
      label: 'Slow requests',
      scale: 'linear',
      from: 0,
      to: 100,
      text: (percent) => `${Math.round(percent)}%`,
    },
    curves: [
      { name: 'Chance', shape: 'line', tone: 'now', mark: 0, points: rangeFromOne(MAX_FAN_OUT).map(pointAt) },
      createVerticalLine(`k = ${fanOut}`, fanOut),
    ],
  }
}
