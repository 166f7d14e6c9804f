import { estimateTextWidth } from '../../scene/graphics/fitText.ts'
import { useMeasuredWidth } from '../../ui/hooks/useElementSize.ts'
import styles from './RunComparisonTimeline.module.css'
import type { AlignedRunPair } from './runPairing.ts'

const CENTER_Y = 13
const SPREAD = 7
const HALF_THUMB_WIDTH = 2
const LABEL_GAP = 7

export interface ComparisonTimelineProps {
  readonly pairing: AlignedRunPair
  readonly position: number
  /**
   * The last position that the timeline may show. Predict mode and presenter mode hide later positions, because they
   * would give away the answer.
   */
  readonly revealedUntil: number
  onSeek(position: number): void
}

/**
 * Draws one line where both runs have the same events and two lines where they diverge. Labels below mark the actions
 * that both runs share.
 */
export function RunDivergenceTrack({ pairing, position, revealedUntil, onSeek }: ComparisonTimelineProps) {
  const [box, width] = useMeasuredWidth()
  const { length } = pairing.alignment
  const unit = Math.max(0, width - 2 * HALF_THUMB_WIDTH) / Math.max(1, length)
  const xOf = (at: number) => HALF_THUMB_WIDTH + at * unit
  const slant = Math.min(SPREAD, unit / 2)
  const loops = pairing.divergences
    .filter(({ from }) => from <= revealedUntil)
    .map(({ from, to }) => {
      const [left, right] = [xOf(from - 0.5), xOf(Math.min(to + 0.5, revealedUntil))]
      const close = to < revealedUntil ? slant : 0
      return `M${left} ${CENTER_Y}l${slant} ${-SPREAD}H${right - close}l${close} ${SPREAD}l${-close} ${SPREAD}H${left + slant}z`
    })
  let nextFreeX = 0
  const labels: { at: number; label: string; x: number }[] = []
  for (const { position: at, label } of pairing.actions) {
    const labelWidth = estimateTextWidth(label, 13)
    const x = Math.min(xOf(at) - HALF_THUMB_WIDTH, width - labelWidth)
    if (at > revealedUntil || x < nextFreeX) continue
    nextFreeX = x + labelWidth + LABEL_GAP
    labels.push({ at, label, x })
  }
  return (
    <div ref={box} className={styles.track}>
      <svg aria-hidden="true">
        <path className={styles.together} d={`M0 ${CENTER_Y}H${width}`} />
        <path className={styles.apart} d={loops.join('')} />
        {labels.map(({ at, label, x }) => (
          <g key={at}>
            <circle cx={xOf(at)} cy={CENTER_Y} r={3.5} />
            <text x={x} y={39}>
              {label}
            </text>
          </g>
        ))}
        <rect
          x={xOf(position) - HALF_THUMB_WIDTH}
          width={2 * HALF_THUMB_WIDTH}
          height={2 * CENTER_Y}
          rx={HALF_THUMB_WIDTH}
        />
      </svg>
      <input
        type="range"
        aria-label="Step in both runs"
        max={length}
        value={position}
        onChange={({ target }) => onSeek(Number(target.value))}
      />
    </div>
  )
}
