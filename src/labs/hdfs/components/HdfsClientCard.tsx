import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import { layOutClientCard } from '../layout/clientCard.ts'
import type { HdfsFrameLayout } from '../layout/hdfsFrameLayout.ts'
import styles from './figure.module.css'

/** Draws the client with the latest request and the data that a read returned. */
export function HdfsClientCard({ drawing, isUp }: { drawing: HdfsFrameLayout; isUp: boolean }) {
  const { layout, viewModel } = drawing
  const { client, zoom } = layout
  const looks = [styles.card, !isUp && styles.down, viewModel.active.has(MAPREDUCE_CLIENT) && styles.active]
  return (
    <g
      className={looks.filter(Boolean).join(' ')}
      data-node={MAPREDUCE_CLIENT}
      data-standing={isUp ? 'up' : 'down'}
      data-read={viewModel.lastRequest?.text}
    >
      <rect className={styles.frame} {...client} rx={Math.min(12 * zoom, client.height / 3)} />
      {layOutClientCard(layout, viewModel.lastRequest).map(({ text, look, x, y, size }, i) => (
        <text key={i} className={styles[look]} x={x} y={y} fontSize={size}>
          {text}
        </text>
      ))}
    </g>
  )
}
