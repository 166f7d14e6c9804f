import { formatByteSize } from '../../../ui/amounts.ts'
import type { ChartCurve, ChartModel, CurveTone } from '../../../ui/chart/picture.ts'
import { machinesText } from '../machinesText.ts'
import type { Place } from './address.ts'
import { DAY_s, FIRST_YEAR, increase, LAST_YEAR, MOORE_percent, standingIn, YEARS } from './growth.ts'

const line = (name: string, tone: CurveTone, mark: number, of: (year: number) => number): ChartCurve => ({
  name,
  tone,
  mark,
  shape: 'line',
  points: YEARS.map((year) => [year, of(year)]),
})

/** Returns the selected chart over all years, with a vertical line at the selected year. */
export function pictureOf(place: Place): ChartModel {
  const { title, y, curves } = figureOf(place)
  const { year } = place
  return {
    title,
    y,
    x: {
      label: 'Year (projected, not measured)',
      scale: 'linear',
      from: FIRST_YEAR,
      to: LAST_YEAR,
      text: String,
    },
    curves: [
      ...curves,
      {
        name: String(year),
        tone: 'reference',
        mark: 1,
        shape: 'line',
        points: [
          [year, 1],
          [year, 2],
        ],
      },
    ],
  }
}

function figureOf(place: Place): Omit<ChartModel, 'x'> {
  const { show, machines } = place
  const at = (year: number) => standingIn(place, year)
  const cluster = (of: (year: number) => number) => (machines > 1 ? [line(machinesText(machines), 'cat-3', 2, of)] : [])
  if (show === 'growth')
    return {
      title: 'Growth',
      y: { label: `Growth factor since ${FIRST_YEAR} (log scale)`, scale: 'log10' },
      curves: [
        line('data', 'now', 0, (year) => increase(place.data_percent, year)),
        line('Moore’s law', 'cat-5', 3, (year) => increase(MOORE_percent, year)),
        line('disk read speed', 'cat-2', 1, (year) => increase(place.rate_percent, year)),
      ],
    }
  if (show === 'size')
    return {
      title: 'Data size',
      y: { label: 'Data size and disk capacity (log scale)', scale: 'log10', text: formatByteSize },
      curves: [
        line('data', 'now', 0, (year) => at(year).data_bytes),
        line('1 machine', 'cat-2', 1, (year) => at(year).disk_bytes),
        ...cluster((year) => at(year).disk_bytes * machines),
      ],
    }
  return {
    title: 'Scan time',
    y: { label: 'Hours to read all the data (log scale)', scale: 'log10' },
    curves: [
      line('1 machine', 'cat-2', 1, (year) => at(year).alone_s / 3600),
      ...cluster((year) => at(year).together_s / 3600),
      {
        name: 'one day',
        tone: 'reference',
        mark: 0,
        shape: 'line',
        points: [FIRST_YEAR, LAST_YEAR].map((year) => [year, DAY_s / 3600]),
      },
    ],
  }
}
