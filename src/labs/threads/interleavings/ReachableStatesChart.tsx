import { range } from 'd3-array'
import { memo } from 'react'
import type { InterleavingSummary } from '../../../engine/checker/interleavings.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import { createCrossMarkSvgPath } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import styles from './InterleavingList.module.css'

const [WIDTH, HEIGHT, MARGIN, PITCH] = [340, 170, 10, 6]
const MAX_DOTS_PER_COLUMN = 27

/** Draws all reachable states as dots. Column k holds the states that can first be reached after k executed lines. */
export const ReachableStatesChart = memo(function StateDots({ all: { levels, states } }: { all: InterleavingSummary }) {
  const statesPerDot = Math.ceil(maxOverItems(levels, (level) => level.states) / MAX_DOTS_PER_COLUMN)
  const xOf = (level: number) => MARGIN + (level * (WIDTH - 2 * MARGIN)) / Math.max(1, levels.length - 1)
  const dots = levels.flatMap((level, i) => {
    const count = Math.ceil(level.states / statesPerDot)
    return range(count).map((dot) => `M${xOf(i).toFixed(1)} ${HEIGHT / 2 + (dot - (count - 1) / 2) * PITCH}h0`)
  })
  const wrong = sumOfField(levels, 'wrong')
  return (
    <figure className={styles.dots}>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
        <path {...paintLine('muted', 3.5)} strokeLinecap="round" d={dots.join('')} />
        {levels.map(
          (level, i) =>
            level.wrong > 0 && (
              <g key={i} {...paintLine('inverse', 1.75)} fill={TONES.failed.line}>
                <circle cx={xOf(i)} cy={HEIGHT / 2} r={8} />
                <path d={createCrossMarkSvgPath({ x: xOf(i), y: HEIGHT / 2 }, 3)} />
              </g>
            ),
        )}
      </svg>
      <figcaption>
        {formatWithSeparators(states)} reachable states{statesPerDot > 1 && ` (${statesPerDot} per dot)`}, from the
        start (left) to {levels.length - 1} executed lines (right).{' '}
        {wrong === 0
          ? 'No final state is incorrect.'
          : wrong === 1
            ? 'One final state is incorrect.'
            : `${wrong} final states are incorrect.`}
      </figcaption>
    </figure>
  )
})
