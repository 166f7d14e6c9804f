import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import styles from './figure.module.css'

const LABELS = { power: ['Power supply', 'Power'], switch: ['Network switch', 'Switch'] } as const

/** Draws the parts that all machines of a rack share. If all machines are down, the power supply is drawn as failed. */
export function RackParts({ drawing: { layout, viewModel, rackParts } }: { drawing: HdfsFigureAtStep }) {
  const isOut = layout.cards.every(({ name }) => !viewModel.up.has(name))
  return rackParts.map(({ kind, box, wires }) => {
    const hasFailed = isOut && kind === 'power'
    return (
      <g key={box.x} textAnchor="middle" data-broken={hasFailed}>
        <path className={styles.link} d={wires} fill="none" />
        <rect className={hasFailed ? styles.overLimit : styles.frame} {...box} rx={8} />
        <CenteredText box={box} className={hasFailed ? styles.failure : styles.strong} fontSize={14}>
          {firstTextThatFits(
            LABELS[kind].map((label) => (hasFailed ? `✕ ${label}` : label)),
            box.width,
            14,
          )}
        </CenteredText>
      </g>
    )
  })
}
