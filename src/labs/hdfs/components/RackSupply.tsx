import { rectCenter } from '../../../scene/graphics/geometry.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import styles from './figure.module.css'

const PART = { height: 28, maxWidth: 170, gap: 12 } as const

/** Draws the two parts that all machines of a single rack share. An outage of the whole rack is the power supply's. */
export function RackSupply({ drawing: { layout, viewModel, toggles } }: { drawing: HdfsFigureAtStep }) {
  const [rack, ...others] = layout.racks
  if (!toggles.outage || !toggles.racks || !rack || others.length > 0 || layout.corridor.height < 56) return null
  const isOut = layout.cards.every(({ name }) => !viewModel.up.has(name))
  const width = Math.min(PART.maxWidth, rack.width / 3)
  const [wireY, y] = [rack.y - 10, rack.y - 22 - PART.height]
  const drops = layout.cards.map((card) => ({ x: rectCenter(card).x, y: card.y }))
  const parts = [`${isOut ? '✕ ' : ''}Power supply`, 'Network switch'].map((label, i) => ({
    label,
    box: { x: i === 0 ? rack.x + PART.gap : rack.x + rack.width - width - PART.gap, y, width, height: PART.height },
    hasFailed: isOut && i === 0,
  }))
  const wires = [
    `M${drops[0]?.x} ${wireY}H${drops.at(-1)?.x}`,
    ...drops.map((drop) => `M${drop.x} ${wireY}V${drop.y}`),
    ...parts.map(({ box }) => `M${rectCenter(box).x} ${y + PART.height}V${wireY}`),
  ]
  return (
    <g data-broken={isOut} textAnchor="middle">
      <path className={styles.link} d={wires.join('')} fill="none" />
      {parts.map(({ label, box, hasFailed }) => (
        <g key={label}>
          <rect className={hasFailed ? styles.overLimit : styles.frame} {...box} rx={8} />
          <CenteredText box={box} className={hasFailed ? styles.failure : styles.strong} fontSize={14}>
            {label}
          </CenteredText>
        </g>
      ))}
    </g>
  )
}
