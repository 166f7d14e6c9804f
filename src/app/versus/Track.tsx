import { useRef } from 'react'
import type { RunPairing } from '../../scene/versus/pairing.ts'
import { useElementSize } from '../../ui/useSize.ts'
import styles from './CommonTimeline.module.css'

const MIDDLE = 13
const SPREAD = 7
const EDGE = 2
const LETTER = 7.2

/**
 * Draws one line where both runs have the same events and two lines where they diverge. Labels below mark the actions
 * that both runs share.
 */
export function Track({
  pairing,
  position,
  revealedUntil,
  onSeek,
}: {
  pairing: RunPairing
  position: number
  revealedUntil: number
  onSeek(position: number): void
}) {
  const box = useRef<HTMLDivElement>(null)
  const width = useElementSize(box)?.width ?? 0
  const { length } = pairing.alignment
  const unit = Math.max(0, width - 2 * EDGE) / Math.max(1, length)
  const xOf = (at: number) => EDGE + at * unit
  const bend = Math.min(SPREAD, unit / 2)
  const loops = pairing.divergences
    .filter(({ from }) => from <= revealedUntil)
    .map(({ from, to }) => {
      const [left, right] = [xOf(from - 0.5), xOf(Math.min(to + 0.5, revealedUntil))]
      const close = to < revealedUntil ? bend : 0
      return `M${left} ${MIDDLE}l${bend} ${-SPREAD}H${right - close}l${close} ${SPREAD}l${-close} ${SPREAD}H${left + bend}z`
    })
  let free = 0
  const named: { at: number; label: string; x: number }[] = []
  for (const { position: at, label } of pairing.actions) {
    const room = label.length * LETTER
    const x = Math.min(xOf(at) - EDGE, width - room)
    if (at > revealedUntil || x < free) continue
    free = x + room + LETTER
    named.push({ at, label, x })
  }
  return (
    <div ref={box} className={styles.track}>
      <svg aria-hidden="true">
        <path className={styles.together} d={`M0 ${MIDDLE}H${width}`} />
        <path className={styles.apart} d={loops.join('')} />
        {named.map(({ at, label, x }) => (
          <g key={at}>
            <circle cx={xOf(at)} cy={MIDDLE} r={3.5} />
            <text x={x} y={39}>
              {label}
            </text>
          </g>
        ))}
        <rect x={xOf(position) - EDGE} width={2 * EDGE} height={2 * MIDDLE} rx={EDGE} />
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
